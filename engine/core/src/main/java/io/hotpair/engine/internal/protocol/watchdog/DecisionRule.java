package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.protocol.View;

/** Whether an operator's decision still counts (I5). */
final class DecisionRule {
  private DecisionRule() {}

  /**
   * Since {@code unchangedSince} nothing but the roll was called: a watchdog that is started with a
   * decision may call it first. The pair is served if the view's primary is alive, and waits if
   * nothing goes on without an operator, or a node that is missing.
   *
   * @throws SpentDecisionException if it counts no longer, or there is nothing to decide.
   * @throws IllegalStateException if that is not known yet.
   */
  static void check(
      OperatorDecision decision,
      long unchangedSince,
      View view,
      int forcedNodeId,
      boolean isServed,
      boolean isWaiting) {
    if (decision.version() != OperatorDecision.UNNAMED) {
      if (decision.version() < unchangedSince || decision.version() > view.version()) {
        throw new SpentDecisionException(
            "it was made for version "
                + decision.version()
                + " of the register, which is at "
                + view.version()
                + ": it does nothing any more");
      }
      return;
    }
    if (decision.kind() == OperatorDecision.Kind.FORCE && forcedNodeId == decision.nodeId()) {
      throw new SpentDecisionException(
          "it was carried out before, and counts once: to decide it again give --force "
              + decision.nodeId()
              + '@'
              + view.version());
    }
    if (isServed && isWaiting) {
      throw new SpentDecisionException(
          "node "
              + view.primaryId()
              + " lives: to decide it all the same give "
              + decision
              + '@'
              + view.version());
    }
    if (isServed) {
      throw new SpentDecisionException(
          "node " + view.primaryId() + " carries on, so nothing waits for it: it does nothing");
    }
    if (!isWaiting) {
      throw new IllegalStateException("it is not known yet whether it is needed");
    }
  }
}
