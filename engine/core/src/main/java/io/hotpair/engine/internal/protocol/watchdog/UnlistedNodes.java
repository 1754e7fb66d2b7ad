package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import java.util.HashSet;
import java.util.Set;

/**
 * Nodes that are heard, and that the register does not list. They take part in nothing; but one
 * that has seen a later view shows that this register was put back from an old copy.
 */
final class UnlistedNodes {
  private static final int MOST_TOLD = 64;

  private final WatchdogEvents events;
  private final Set<Integer> told = new HashSet<>();
  private final NodeReport newest = new NodeReport();

  UnlistedNodes(WatchdogEvents events) {
    this.events = events;
  }

  void tell(int nodeId, long incarnation, long nowNs) {
    if (told.size() < MOST_TOLD && told.add(nodeId)) {
      events.unknownNode(nodeId, incarnation, nowNs);
    }
  }

  /** One that follows another register knows nothing of this one. */
  void onHeartbeat(NodeReport report, long registerId, long nowNs) {
    tell(report.nodeId(), report.incarnation(), nowNs);
    if (report.registerId() == registerId && report.version() > newest.version()) {
      newest.copyFrom(report);
    }
  }

  /** What the one said that has seen the latest view; version 0 if there is none. */
  NodeReport newest() {
    return newest;
  }
}
