package io.hotpair.engine.kernel.watchdog.views;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeTable;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;

/**
 * Removes a member that asks to leave, if another member can serve (S10). If all ask, the primary
 * stays. Allocates nothing while the view must stay.
 */
final class LeaveRule {
  private LeaveRule() {}

  /** Judges a view whose members are all alive. */
  static Verdict judge(View view, NodeTable nodes, FailoverRule failover, long nowNs) {
    NodeWatch primary = nodes.get(view.primaryId());
    NodeWatch successor = null;
    List<Member> members = view.members();
    for (int i = 0; i < members.size(); i++) {
      NodeWatch node = nodes.get(members.get(i).nodeId());
      if (node == primary || !serves(node, view, nowNs)) {
        continue;
      }
      if (!node.report().isLeaving()) {
        successor = successor == null || failover.isBetter(node, successor) ? node : successor;
      } else if (serves(primary, view, nowNs)) {
        return NextView.dropped(view, without(node, view), node.nodeId());
      }
    }
    return successor != null && serves(primary, view, nowNs) && primary.report().isLeaving()
        ? NextView.replaced(view, without(primary, view), successor.nodeId())
        : Verdict.KEEP;
  }

  private static boolean serves(NodeWatch node, View view, long nowNs) {
    NodeRole role = node.report().role();
    return node.isAlive(view.incarnationOf(node.nodeId()), nowNs)
        && node.report().version() == view.version()
        && (role == NodeRole.PRIMARY || role == NodeRole.HOT);
  }

  private static List<Member> without(NodeWatch node, View view) {
    return view.members().stream().filter(member -> member.nodeId() != node.nodeId()).toList();
  }
}
