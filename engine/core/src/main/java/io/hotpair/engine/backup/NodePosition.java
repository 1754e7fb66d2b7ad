package io.hotpair.engine.backup;

import io.hotpair.engine.internal.status.NodeStatus;
import io.hotpair.engine.internal.status.ProcessState;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * The apply position of a running node.
 *
 * @param applied the last record that the node has applied. That record is committed (P5), and its
 *     outputs are in the output log.
 * @param isCurrent false while the node is recovering, catching up or partitioned.
 */
record NodePosition(long applied, boolean isCurrent) {
  private static final long MAX_SILENCE_NS = TimeUnit.SECONDS.toNanos(1);

  /**
   * Reads the position from the counters of the node that is running in a directory. The counters
   * are needed because the node's files do not show which records are committed.
   */
  static Optional<NodePosition> ofRunningNode(Path directory) {
    return ProcessState.of(directory).stream()
        .filter(process -> process.isNode() && process.process().isAlive())
        .map(ProcessState::own)
        .map(node -> new NodePosition(node.known("applied").orElse(0), isCurrent(node)))
        .findFirst();
  }

  /**
   * Returns whether a node or an observer is up to date and in contact with the cluster. The role
   * alone does not show this: a partitioned node keeps its role, and an observer has its role even
   * while it catches up.
   */
  static boolean isCurrent(NodeStatus node) {
    if (node.value("watchdog silent ns") >= MAX_SILENCE_NS
        || node.value("primary silent ns") >= MAX_SILENCE_NS) {
      return false;
    }
    return node.isServing()
        || (node.role().equals("observer")
            && node.state().equals("observing")
            && node.value("lag") == 0
            && node.value("committed") <= node.value("applied"));
  }
}
