package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Home;
import io.hotpair.engine.internal.protocol.identity.LastSeen;
import io.hotpair.engine.internal.protocol.identity.Position;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/**
 * Notes in the register, each second, what the members were heard to have (I2). Nothing waits for
 * it: what a member committed in the last second is known to its journal only.
 */
final class Notes {
  private final Register register;
  private final NodeTable nodes;
  private final long intervalNs;
  private long notedAtNs;

  Notes(Register register, NodeTable nodes, long intervalNs, long nowNs) {
    this.register = register;
    this.nodes = nodes;
    this.intervalNs = intervalNs;
    notedAtNs = nowNs;
  }

  void onTick(View view, long nowNs) {
    if (nowNs - notedAtNs < intervalNs) {
      return;
    }
    notedAtNs = nowNs;
    for (Member member : view.members()) {
      NodeWatch node = nodes.get(member.nodeId());
      // Only a member that has taken the view up is known to be on the way that counts.
      if (FormerMembers.isTakenUp(view, node.report())) {
        note(member, node.report());
      }
    }
  }

  private void note(Member member, NodeReport report) {
    Home home = register.ledger().home(member);
    LastSeen before = register.lastSeen(member.nodeId());
    LastSeen now =
        new LastSeen(
            home == null ? "" : home.bootId(),
            report.committedTo(),
            later(report.forcedTo(), before.forced()),
            Math.max(report.ownVersion(), before.ownVersion()));
    if (!now.equals(before)) {
      register.note(member.nodeId(), now);
    }
  }

  private static Position later(Position one, Position other) {
    return one.compareTo(other) > 0 ? one : other;
  }
}
