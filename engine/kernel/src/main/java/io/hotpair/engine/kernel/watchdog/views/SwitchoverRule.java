package io.hotpair.engine.kernel.watchdog.views;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeTable;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/**
 * Makes another member the primary on request (P11). A switchover loses no committed record,
 * whatever state the members are in. The set of members does not change, and every member has
 * appended every committed record.
 */
public final class SwitchoverRule {
  private SwitchoverRule() {}

  /** See {@link io.hotpair.engine.kernel.watchdog.WatchdogProtocol#move}. */
  public static Verdict.Grant judge(
      View view, NodeTable nodes, FailoverRule failover, int fromId, int toId, long nowNs) {
    if (fromId >= 0 && nodes.get(fromId).nodeId() != view.primaryId()) {
      throw new IllegalArgumentException(
          "node " + fromId + " is not primary: node " + view.primaryId() + " is");
    }
    NodeWatch target = toId >= 0 ? nodes.get(toId) : successor(view, nodes, failover);
    int nodeId = target.nodeId();
    if (nodeId == view.primaryId()) {
      throw new IllegalArgumentException("node " + nodeId + " is primary already");
    }
    long incarnation = view.incarnationOf(nodeId);
    if (incarnation == 0) {
      throw new IllegalStateException(
          "node " + nodeId + " is not hot. Start it, and wait until it has caught up");
    }
    String objection = failover.objection(nodeId);
    if (!objection.isEmpty()) {
      throw new IllegalStateException(objection);
    }
    boolean isReady =
        target.isAlive(incarnation, nowNs)
            && target.report().version() == view.version()
            && target.report().role() == NodeRole.HOT;
    if (!isReady) {
      throw new IllegalStateException(
          "node " + nodeId + " has not installed the current view yet. Try again in a moment");
    }
    return NextView.moved(view, nodeId);
  }

  /**
   * Returns the hot standby with the most advanced journal. Standbys that the {@link
   * io.hotpair.engine.kernel.watchdog.ports.SuccessorPreference} allows take priority over standbys
   * that it rejects.
   */
  private static NodeWatch successor(View view, NodeTable nodes, FailoverRule failover) {
    NodeWatch best = null;
    for (Member member : view.members()) {
      NodeWatch node = nodes.get(member.nodeId());
      boolean isOther = member.nodeId() != view.primaryId();
      if (isOther && (best == null || isBetter(node, best, failover))) {
        best = node;
      }
    }
    if (best == null) {
      throw new IllegalStateException(
          "node " + view.primaryId() + " is alone: there is no hot standby to switch over to");
    }
    return best;
  }

  private static boolean isBetter(NodeWatch node, NodeWatch other, FailoverRule failover) {
    boolean isWanted = failover.objection(node.nodeId()).isEmpty();
    return isWanted == failover.objection(other.nodeId()).isEmpty()
        ? failover.isBetter(node, other)
        : isWanted;
  }
}
