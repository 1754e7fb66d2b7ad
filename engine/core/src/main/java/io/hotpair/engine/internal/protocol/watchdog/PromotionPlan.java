package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Position;
import io.hotpair.engine.internal.protocol.identity.StorageIdentity;
import java.util.List;

/**
 * What a forced promotion would do, for an operator to confirm (P9).
 *
 * @param reason why the watchdog is blocked, or null if it is not.
 * @param chosen the journal of the node that would become the only member.
 * @param others what is known of every other node.
 * @param version of the view for which the plan holds.
 */
public record PromotionPlan(Reason reason, Journal chosen, List<Journal> others, long version) {
  /**
   * What the watchdog knows of a node's journal.
   *
   * @param storage of the running process, or null.
   * @param end where the journal ended at the node's last report, or null if there was none.
   * @param committed the last position that the register recorded as committed on that node.
   */
  public record Journal(
      int nodeId, boolean isRunning, StorageIdentity storage, Position end, Position committed) {}

  /** The decision that carries the plan out. */
  public OperatorDecision decision() {
    return new OperatorDecision(OperatorDecision.Kind.FORCE, chosen.nodeId(), version);
  }
}
