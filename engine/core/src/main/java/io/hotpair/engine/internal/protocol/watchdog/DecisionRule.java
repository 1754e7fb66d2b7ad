package io.hotpair.engine.internal.protocol.watchdog;

/**
 * Checks that an operator's decision still applies (I5). A decision that never will throws {@link
 * SpentDecisionException}; one that may apply in a moment throws {@link IllegalStateException}.
 */
final class DecisionRule {
  private DecisionRule() {}

  /** A decision that names a version applies to that view only. */
  static void checkVersion(OperatorDecision decision, CurrentView view) {
    if (!view.isCurrent(decision.version())) {
      throw new SpentDecisionException(OperatorTexts.otherVersion(decision, view.get()));
    }
  }

  /** A decision without a version applies only while no node serves and the watchdog is blocked. */
  static void checkNeeded(
      OperatorDecision decision, int forcedNodeId, boolean isPrimaryAlive, boolean isBlocked) {
    if (decision.kind() == OperatorDecision.Kind.FORCE && forcedNodeId == decision.nodeId()) {
      throw new SpentDecisionException(OperatorTexts.alreadyForced(decision));
    }
    if (isPrimaryAlive) {
      throw new SpentDecisionException(OperatorTexts.primaryIsAlive(decision, isBlocked));
    }
    if (!isBlocked) {
      throw new IllegalStateException("the watchdog does not know yet whether this is needed");
    }
  }

  /** A directory or a register is accepted only if that is a remedy. A promotion always is one. */
  static void checkOffered(OperatorDecision decision, Blocker blocker) {
    boolean isOffered =
        switch (decision.kind()) {
          case FORCE -> true;
          case ACCEPT_REGISTER -> blocker.remedy(Remedy.AcceptRegister.class).isPresent();
          case ACCEPT ->
              blocker
                  .remedy(Remedy.AcceptDirectories.class)
                  .filter(accept -> AwaitedNode.ids(accept.nodes()).contains(decision.nodeId()))
                  .isPresent();
        };
    if (!isOffered) {
      throw new SpentDecisionException(OperatorTexts.nothingToAccept(decision.nodeId(), blocker));
    }
  }
}
