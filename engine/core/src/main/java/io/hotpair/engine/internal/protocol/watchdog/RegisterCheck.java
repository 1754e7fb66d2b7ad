package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Ballot;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.protocol.View;
import java.util.HashSet;
import java.util.Set;

/**
 * Detects a register that is behind the nodes: an old copy, or a new register for an existing
 * cluster. Every view is in the register before it is sent, so no node can be ahead of the right
 * register. Unlisted nodes take part in nothing, but count as evidence here.
 */
final class RegisterCheck {
  private static final int MAX_REPORTED = 64;

  private final NodeTable nodes;
  private final WatchdogEvents events;
  private final Set<Integer> reportedUnlisted = new HashSet<>();

  /** The heartbeat with the highest view among unlisted nodes; version 0 if there is none. */
  private final NodeReport unlisted = new NodeReport();

  RegisterCheck(NodeTable nodes, WatchdogEvents events) {
    this.nodes = nodes;
    this.events = events;
  }

  void onUnlisted(int nodeId, long incarnation, long nowNs) {
    if (reportedUnlisted.size() < MAX_REPORTED && reportedUnlisted.add(nodeId)) {
      events.unknownNode(nodeId, incarnation, nowNs);
    }
  }

  /** A node that follows another register is no evidence about this one. */
  void onUnlistedHeartbeat(NodeReport report, long registerId, long nowNs) {
    onUnlisted(report.nodeId(), report.incarnation(), nowNs);
    if (report.registerId() == registerId && report.version() > unlisted.version()) {
      unlisted.copyFrom(report);
    }
  }

  static boolean isAhead(NodeReport report, View view) {
    return report.version() > view.version()
        || hasLaterEpoch(report, view)
        || hasStoredLaterView(report, view);
  }

  /**
   * A restarted node has no view, and a cold start from an old register may have skipped past the
   * epochs in its journal. The version in its directory still shows that the register is behind.
   */
  private static boolean hasStoredLaterView(NodeReport report, View view) {
    return report.ownVersion() > view.version()
        && Ballot.baseOf(report.ownVersion()) == Ballot.baseOf(view.version());
  }

  static boolean hasLaterEpoch(NodeReport report, View view) {
    return report.epoch() > view.epoch() || report.lastEpoch() > view.epoch();
  }

  /** A heartbeat that is ahead of the view, or null. */
  NodeReport findAhead(View view) {
    for (NodeWatch node : nodes.all()) {
      if (isAhead(node.report(), view)) {
        return node.report();
      }
    }
    return isAhead(unlisted, view) ? unlisted : null;
  }

  static Reason behind(NodeReport ahead, View view) {
    return new Reason.RegisterBehind(
        view,
        ahead.nodeId(),
        Math.max(ahead.version(), ahead.ownVersion()),
        Math.max(ahead.epoch(), ahead.lastEpoch()));
  }

  TableSize tableSize() {
    return new TableSize("unlisted nodes", reportedUnlisted.size(), MAX_REPORTED);
  }
}
