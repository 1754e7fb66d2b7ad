package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/**
 * Another member becomes primary while all live, because somebody wants it (P11). The members stay,
 * so what is committed needs each of them before and after, and nothing is lost whatever state they
 * are in.
 */
final class MoveRule {
  private MoveRule() {}

  /**
   * Judges the wish for another primary; -1 for the one that holds most.
   *
   * @throws IllegalArgumentException if that one is primary already, or no member.
   * @throws IllegalStateException if it cannot carry on at once, or is not to.
   */
  static Verdict judge(View view, NodeTable nodes, Survivors survivors, int toId, long nowNs) {
    NodeWatch target = toId >= 0 ? nodes.get(toId) : successor(view, nodes, survivors);
    int nodeId = target.nodeId();
    if (nodeId == view.primaryId()) {
      throw new IllegalArgumentException("node " + nodeId + " is primary already");
    }
    long incarnation = view.incarnationOf(nodeId);
    if (incarnation == 0) {
      throw new IllegalStateException(
          "node " + nodeId + " is not hot: it has to come back into view " + view.version());
    }
    String objection = survivors.objection(nodeId);
    if (!objection.isEmpty()) {
      throw new IllegalStateException(objection);
    }
    boolean isReady =
        target.isAlive(incarnation, nowNs)
            && target.report().version() == view.version()
            && target.report().role() == NodeRole.HOT;
    if (!isReady) {
      throw new IllegalStateException(
          "node " + nodeId + " has not taken up view " + view.version() + " yet");
    }
    return NextView.moved(view, nodeId);
  }

  /** The hot member that holds most, of those that nothing speaks against if there are any. */
  private static NodeWatch successor(View view, NodeTable nodes, Survivors survivors) {
    NodeWatch best = null;
    for (Member member : view.members()) {
      NodeWatch node = nodes.get(member.nodeId());
      boolean isOther = member.nodeId() != view.primaryId();
      if (isOther && (best == null || isBetter(node, best, survivors))) {
        best = node;
      }
    }
    if (best == null) {
      throw new IllegalStateException(
          "node " + view.primaryId() + " is alone: no other one is hot, so nobody can take over");
    }
    return best;
  }

  private static boolean isBetter(NodeWatch node, NodeWatch other, Survivors survivors) {
    boolean isWanted = survivors.objection(node.nodeId()).isEmpty();
    return isWanted == survivors.objection(other.nodeId()).isEmpty()
        ? survivors.isBetter(node, other)
        : isWanted;
  }
}
