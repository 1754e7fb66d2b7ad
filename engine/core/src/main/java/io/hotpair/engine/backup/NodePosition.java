package io.hotpair.engine.backup;

import io.hotpair.engine.internal.status.NodeStatus;
import io.hotpair.engine.internal.status.ProcessState;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The apply position of a running node.
 *
 * @param applied the last record that the node has applied. That record is committed (P5), and its
 *     outputs are in the output log.
 * @param isCurrent false while the node is recovering or catching up.
 */
record NodePosition(long applied, boolean isCurrent) {
  /** Reads the node's counters. Its files alone do not show which records are committed. */
  static Optional<NodePosition> ofRunningNode(Path directory) {
    return ProcessState.of(directory).stream()
        .filter(process -> process.isNode() && process.process().isAlive())
        .map(ProcessState::own)
        .map(node -> new NodePosition(node.known("applied").orElse(0), isCurrent(node)))
        .findFirst();
  }

  private static boolean isCurrent(NodeStatus node) {
    return node.isServing() || node.role().equals("observer");
  }
}
