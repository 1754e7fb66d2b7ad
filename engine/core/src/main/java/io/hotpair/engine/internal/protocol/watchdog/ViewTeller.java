package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.NodeIds;
import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.internal.protocol.suspicion.WatchdogTimings;
import io.hotpair.engine.protocol.View;

/**
 * Tells the view to every node that was heard, in the incarnation last heard: at once, again and
 * again until its heartbeat carries the version, and then slowly, as a sign of life (P1, P2).
 */
final class ViewTeller {
  private final NodeTable nodes;
  private final ViewSender sender;
  private final WatchdogEvents events;
  private final long tellIntervalNs;
  private final long keepAliveIntervalNs;
  private final long[] toldAtNs = new long[NodeIds.MAX];
  private final long[] adoptedVersions = new long[NodeIds.MAX];

  ViewTeller(NodeTable nodes, ViewSender sender, WatchdogEvents events, WatchdogTimings timings) {
    this.nodes = nodes;
    this.sender = sender;
    this.events = events;
    tellIntervalNs = timings.tellIntervalNs();
    keepAliveIntervalNs = timings.keepAliveIntervalNs();
  }

  void tellAll(View view, long nowNs) {
    for (NodeWatch node : nodes.all()) {
      if (node.isHeard()) {
        tell(node, view, nowNs);
      }
    }
  }

  void tell(NodeWatch node, View view, long nowNs) {
    toldAtNs[node.nodeId()] = nowNs;
    sender.tell(view, node.nodeId(), node.report().incarnation());
  }

  void onTick(View view, long nowNs) {
    for (NodeWatch node : nodes.all()) {
      if (node.isHeard()) {
        boolean isPatient = node.report().version() >= view.version() || node.isSuspected();
        if (nowNs - toldAtNs[node.nodeId()] >= (isPatient ? keepAliveIntervalNs : tellIntervalNs)) {
          tell(node, view, nowNs);
        }
      }
    }
  }

  /** A heartbeat was taken over. */
  void onReport(NodeWatch node, View view, long nowNs) {
    long version = node.report().version();
    if (version != adoptedVersions[node.nodeId()]) {
      adoptedVersions[node.nodeId()] = version;
      if (version > 0 && version == view.version()) {
        events.adopted(node.nodeId(), node.report().incarnation(), version, nowNs);
      }
    }
  }
}
