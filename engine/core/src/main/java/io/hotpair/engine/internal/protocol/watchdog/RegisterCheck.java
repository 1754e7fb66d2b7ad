package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Ballot;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.internal.protocol.suspicion.NodeWatch;
import io.hotpair.engine.protocol.View;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/**
 * Finds a register that is behind the nodes: an old copy, or a new one for an old cluster. Every
 * view is in the register before it is told, so no node can be ahead of its own register. Nodes
 * that the register does not list take part in nothing, but may show that, too.
 */
final class RegisterCheck {
  private static final int MOST_TOLD = 64;

  private final NodeTable nodes;
  private final WatchdogEvents events;
  private final Set<Integer> toldUnlisted = new HashSet<>();

  /** Of the unlisted node that has seen the latest view; version 0 if there is none. */
  private final NodeReport unlisted = new NodeReport();

  RegisterCheck(NodeTable nodes, WatchdogEvents events) {
    this.nodes = nodes;
    this.events = events;
  }

  void onUnlisted(int nodeId, long incarnation, long nowNs) {
    if (toldUnlisted.size() < MOST_TOLD && toldUnlisted.add(nodeId)) {
      events.unknownNode(nodeId, incarnation, nowNs);
    }
  }

  /** One that follows another register knows nothing of this one. */
  void onUnlistedHeartbeat(NodeReport report, long registerId, long nowNs) {
    onUnlisted(report.nodeId(), report.incarnation(), nowNs);
    if (report.registerId() == registerId && report.version() > unlisted.version()) {
      unlisted.copyFrom(report);
    }
  }

  static boolean isAhead(NodeReport report, View view) {
    return report.version() > view.version()
        || isOfLaterEpoch(report, view)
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

  static boolean isOfLaterEpoch(NodeReport report, View view) {
    return report.epoch() > view.epoch() || report.lastEpoch() > view.epoch();
  }

  /** What a node says that is ahead of the register, null if none is. */
  NodeReport find(View view) {
    for (NodeWatch node : nodes.all()) {
      if (isAhead(node.report(), view)) {
        return node.report();
      }
    }
    return isAhead(unlisted, view) ? unlisted : null;
  }

  static Verdict refusal(NodeReport report, View view) {
    return Verdict.refuse(
        String.format(
            Locale.ROOT,
            "the register is at version %d, epoch %d, but node %d has seen version %d, epoch %d and"
                + " has a journal up to epoch %d: this is not the newest register of these nodes;"
                + " give that back, or start the watchdog again with --force NODE@%d",
            view.version(),
            view.epoch(),
            report.nodeId(),
            Math.max(report.version(), report.ownVersion()),
            report.epoch(),
            report.lastEpoch(),
            view.version()));
  }
}
