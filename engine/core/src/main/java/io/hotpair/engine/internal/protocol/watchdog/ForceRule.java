package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;

/** What may be lost where an operator makes one node primary alone (P9). */
final class ForceRule {
  private ForceRule() {}

  /** Says what the others may have that the forced node has not. */
  static String whatMayBeLost(NodeTable nodes, NodeWatch forced) {
    NodeReport own = forced.report();
    StringBuilder text =
        new StringBuilder()
            .append("everything behind epoch ")
            .append(own.lastEpoch())
            .append(", sequence ")
            .append(own.held())
            .append(" that node ")
            .append(forced.nodeId())
            .append(" does not hold");
    for (NodeWatch other : nodes.all()) {
      if (other == forced) {
        continue;
      }
      NodeReport report = other.report();
      text.append("; node ").append(other.nodeId());
      if (!other.isHeard()) {
        text.append(" was not heard, what it holds is unknown");
      } else if (report.compareJournal(own) > 0) {
        text.append(" holds up to epoch ").append(report.lastEpoch());
        text.append(", sequence ").append(report.held());
      } else {
        text.append(" was last heard to hold no more");
      }
    }
    return text.toString();
  }
}
