package io.hotpair.engine.kernel.watchdog;

import io.hotpair.engine.kernel.model.NodeIds;
import io.hotpair.engine.kernel.watchdog.ports.ViewSender;
import io.hotpair.engine.kernel.watchdog.ports.WatchdogEvents;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeTable;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.kernel.watchdog.suspicion.WatchdogTimings;
import io.hotpair.engine.protocol.View;

/**
 * Sends the view to the latest known process of each node. A new view is sent at once, and is
 * resent frequently until the node's heartbeat confirms its version. After that, the view is resent
 * at a longer interval, as the watchdog's own heartbeat (P1, P2).
 */
final class ViewPublisher {
  private final NodeTable nodes;
  private final ViewSender sender;
  private final WatchdogEvents events;
  private final long resendIntervalNs;
  private final long keepAliveIntervalNs;
  private final long[] sentAtNs = new long[NodeIds.MAX];
  private final long[] adoptedVersions = new long[NodeIds.MAX];

  ViewPublisher(
      NodeTable nodes, ViewSender sender, WatchdogEvents events, WatchdogTimings timings) {
    this.nodes = nodes;
    this.sender = sender;
    this.events = events;
    resendIntervalNs = timings.tellIntervalNs();
    keepAliveIntervalNs = timings.keepAliveIntervalNs();
  }

  void sendToAll(View view, long nowNs) {
    for (NodeWatch node : nodes.all()) {
      if (node.isHeard()) {
        send(node, view, nowNs);
      }
    }
  }

  void send(NodeWatch node, View view, long nowNs) {
    sentAtNs[node.nodeId()] = nowNs;
    sender.tell(view, node.nodeId(), node.report().incarnation());
  }

  void onTick(View view, long nowNs) {
    for (NodeWatch node : nodes.all()) {
      if (node.isHeard()) {
        boolean isUnhurried = node.report().version() >= view.version() || node.isSuspected();
        if (nowNs - sentAtNs[node.nodeId()]
            >= (isUnhurried ? keepAliveIntervalNs : resendIntervalNs)) {
          send(node, view, nowNs);
        }
      }
    }
  }

  /** Handles a heartbeat that the failure detector has accepted. */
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
