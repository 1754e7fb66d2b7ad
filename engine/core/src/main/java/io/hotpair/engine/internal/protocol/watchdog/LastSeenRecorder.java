package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.LastSeen;
import io.hotpair.engine.internal.protocol.identity.Position;
import io.hotpair.engine.internal.protocol.identity.StorageIdentity;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/**
 * Records the members' commit positions in the register once a second, so that a cold start can
 * detect a directory that was rolled back (I2). Commits do not wait for these writes, so the
 * recorded positions may be a second behind the journals.
 */
final class LastSeenRecorder {
  private final Register register;
  private final NodeTable nodes;
  private final long intervalNs;
  private long recordedAtNs;

  LastSeenRecorder(Register register, NodeTable nodes, long intervalNs, long nowNs) {
    this.register = register;
    this.nodes = nodes;
    this.intervalNs = intervalNs;
    recordedAtNs = nowNs;
  }

  void onTick(View view, long nowNs) {
    if (nowNs - recordedAtNs < intervalNs) {
      return;
    }
    recordedAtNs = nowNs;
    for (Member member : view.members()) {
      NodeWatch node = nodes.get(member.nodeId());
      // Until a member has installed the view, its journal may belong to a discarded history.
      if (FormerMembers.isInstalled(view, node.report())) {
        store(member, node.report());
      }
    }
  }

  private void store(Member member, NodeReport report) {
    StorageIdentity storage = register.metadata().storage(member);
    LastSeen before = register.lastSeen(member.nodeId());
    long timelineId = report.timeline().id();
    before = before.timelineId() == timelineId ? before : LastSeen.NOTHING;
    LastSeen now =
        new LastSeen(
            storage == null ? "" : storage.bootId(),
            report.committedTo(),
            later(report.forcedTo(), before.forced()),
            Math.max(report.ownVersion(), before.ownVersion()),
            timelineId);
    if (!now.equals(before)) {
      register.note(member.nodeId(), now);
    }
  }

  private static Position later(Position one, Position other) {
    return one.compareTo(other) > 0 ? one : other;
  }
}
