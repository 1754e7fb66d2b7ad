package io.hotpair.engine.kernel.watchdog.takeover;

import io.hotpair.engine.kernel.model.Ballot;
import io.hotpair.engine.kernel.watchdog.ports.WatchdogEvents;
import io.hotpair.engine.kernel.watchdog.status.Reason;
import io.hotpair.engine.kernel.watchdog.status.TableSize;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeTable;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.protocol.View;
import java.util.HashSet;
import java.util.Set;

/**
 * Detects a register that is behind the nodes, because it is an old copy or was newly created for
 * an existing cluster. Every view is written to the register before it is sent, so no node can be
 * ahead of the genuine register. This check also uses heartbeats from nodes that the register does
 * not list, although the watchdog otherwise ignores those nodes.
 */
public final class RegisterCheck {
  private static final int MAX_REPORTED = 64;

  private final NodeTable nodes;
  private final Timelines timelines;
  private final WatchdogEvents events;
  private final Set<Integer> reportedUnlisted = new HashSet<>();

  /**
   * The heartbeat with the highest view version from any node that the register does not list. Its
   * version is 0 if there has been no such heartbeat.
   */
  private final NodeReport unlisted = new NodeReport();

  public RegisterCheck(NodeTable nodes, Timelines timelines, WatchdogEvents events) {
    this.timelines = timelines;
    this.nodes = nodes;
    this.events = events;
  }

  public void onUnlisted(int nodeId, long incarnation, long nowNs) {
    if (reportedUnlisted.size() < MAX_REPORTED && reportedUnlisted.add(nodeId)) {
      events.unknownNode(nodeId, incarnation, nowNs);
    }
  }

  /**
   * Records a heartbeat from a node that the register does not list. If the node follows a
   * different register, its view version is ignored.
   */
  public void onUnlistedHeartbeat(NodeReport report, long registerId, long nowNs) {
    onUnlisted(report.nodeId(), report.incarnation(), nowNs);
    if (report.registerId() == registerId && report.version() > unlisted.version()) {
      unlisted.copyFrom(report);
    }
  }

  public static boolean isAhead(NodeReport report, View view) {
    return report.version() > view.version()
        || hasLaterEpoch(report, view)
        || hasStoredLaterView(report, view);
  }

  /**
   * Returns whether the node's directory contains a later view than the given view, from the same
   * ballot. This check is needed for a restarted node, which has no installed view. The epochs in
   * its journal may not reveal an old register, because a cold start can jump to a higher epoch.
   */
  private static boolean hasStoredLaterView(NodeReport report, View view) {
    return report.ownVersion() > view.version()
        && Ballot.baseOf(report.ownVersion()) == Ballot.baseOf(view.version());
  }

  public static boolean hasLaterEpoch(NodeReport report, View view) {
    return report.epoch() > view.epoch() || report.lastEpoch() > view.epoch();
  }

  /**
   * Returns a node's heartbeat that reports a later version or epoch than the given view, or null
   * if there is none. The numbers of other timelines do not count (R2).
   */
  public NodeReport findAhead(View view) {
    for (NodeWatch node : nodes.all()) {
      if (node.report().timeline().is(timelines.current()) && isAhead(node.report(), view)) {
        return node.report();
      }
    }
    return isAhead(unlisted, view) ? unlisted : null;
  }

  public static Reason behind(NodeReport ahead, View view) {
    return new Reason.RegisterBehind(
        view,
        ahead.nodeId(),
        Math.max(ahead.version(), ahead.ownVersion()),
        Math.max(ahead.epoch(), ahead.lastEpoch()));
  }

  public TableSize tableSize() {
    return new TableSize("unlisted nodes", reportedUnlisted.size(), MAX_REPORTED);
  }
}
