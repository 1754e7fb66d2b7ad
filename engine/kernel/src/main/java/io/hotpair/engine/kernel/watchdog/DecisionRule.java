package io.hotpair.engine.kernel.watchdog;

import io.hotpair.engine.kernel.watchdog.status.Blocker;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision;
import io.hotpair.engine.kernel.watchdog.status.OperatorTexts;
import io.hotpair.engine.kernel.watchdog.status.Remedy;
import io.hotpair.engine.kernel.watchdog.status.SpentDecisionException;
import java.util.Optional;

/**
 * Checks that an operator's decision, such as a forced promotion, still applies (I5). A check
 * throws {@link SpentDecisionException} if the decision will never apply. It throws {@link
 * IllegalStateException} if the decision may apply shortly.
 */
final class DecisionRule {
  private DecisionRule() {}

  /** Checks that the view version named in a decision refers to the current view. */
  static void checkVersion(OperatorDecision decision, CurrentView view) {
    if (!view.isCurrent(decision.version())) {
      throw new SpentDecisionException(OperatorTexts.otherVersion(decision.version(), view.get()));
    }
  }

  /**
   * Checks a decision that names no view version. Such a decision applies only while no primary is
   * alive and the watchdog is blocked.
   */
  static void checkNeeded(
      OperatorDecision decision,
      int forcedNodeId,
      boolean isPrimaryAlive,
      Optional<Blocker> blocker) {
    boolean isBlocked = blocker.isPresent();
    if (decision.kind() == OperatorDecision.Kind.FORCE && forcedNodeId == decision.nodeId()) {
      throw new SpentDecisionException(OperatorTexts.alreadyForced(decision));
    }
    if (isPrimaryAlive) {
      throw new SpentDecisionException(OperatorTexts.primaryIsAlive(decision, isBlocked));
    }
    if (!isBlocked) {
      throw new IllegalStateException("the watchdog does not know yet whether this is needed");
    }
    // Any other directory may be an empty mount point. The moved one may still appear.
    if (decision.kind() == OperatorDecision.Kind.ACCEPT
        && blocker.get().movedDirectory(decision.nodeId()).isEmpty()) {
      throw new IllegalStateException(
          OperatorTexts.nothingToAccept(decision.nodeId(), blocker.get()));
    }
  }

  /**
   * Checks that a decision is among the blocker's remedies. A forced promotion always passes this
   * check.
   */
  static void checkOffered(OperatorDecision decision, Blocker blocker) {
    boolean isOffered =
        switch (decision.kind()) {
          case FORCE -> true;
          case ACCEPT_REGISTER -> blocker.remedy(Remedy.AcceptRegister.class).isPresent();
          case ACCEPT -> blocker.movedDirectory(decision.nodeId()).isPresent();
        };
    if (!isOffered) {
      throw new SpentDecisionException(OperatorTexts.nothingToAccept(decision.nodeId(), blocker));
    }
  }
}
