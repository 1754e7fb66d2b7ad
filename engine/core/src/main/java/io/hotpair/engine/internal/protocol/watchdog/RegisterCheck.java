package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.protocol.View;
import java.util.Locale;

/**
 * Finds a register that is behind the nodes: an old copy, or a new one for an old cluster. Every
 * view is in the register before it is told, so no node can be ahead of its own register.
 */
final class RegisterCheck {
  private RegisterCheck() {}

  static boolean isAhead(NodeReport report, View view) {
    return report.version() > view.version()
        || report.epoch() > view.epoch()
        || report.lastEpoch() > view.epoch();
  }

  /** What a node says that is ahead of the register, null if none is. */
  static NodeReport find(NodeTable nodes, UnlistedNodes unlistedNodes, View view) {
    for (int i = 0; i < nodes.size(); i++) {
      if (isAhead(nodes.at(i).report(), view)) {
        return nodes.at(i).report();
      }
    }
    return isAhead(unlistedNodes.newest(), view) ? unlistedNodes.newest() : null;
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
            report.version(),
            report.epoch(),
            report.lastEpoch(),
            view.version()));
  }
}
