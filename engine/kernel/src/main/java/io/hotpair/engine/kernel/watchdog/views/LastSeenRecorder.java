package io.hotpair.engine.kernel.watchdog.views;

import io.hotpair.engine.kernel.model.LastSeen;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.kernel.watchdog.registration.FormerMembers;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeTable;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/**
 * Records the members' commit positions in the register once a second, so that a cold start can
 * detect a directory that was rolled back (I2). Commits do not wait for these writes, so the
 * recorded positions may be a second behind the journals.
 */
public final class LastSeenRecorder {
  private final Register register;
  private final NodeTable nodes;
  private final long intervalNs;
  private long recordedAtNs;

  public LastSeenRecorder(Register register, NodeTable nodes, long intervalNs, long nowNs) {
    this.register = register;
    this.nodes = nodes;
    this.intervalNs = intervalNs;
    recordedAtNs = nowNs;
  }

  public void onTick(View view, long nowNs) {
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
    if (before.timelineId() != timelineId) {
      before = LastSeen.NOTHING;
    }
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
