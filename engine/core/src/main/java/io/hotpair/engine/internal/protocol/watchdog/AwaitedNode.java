package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.StorageIdentity;
import java.util.List;

/**
 * A node without which the watchdog cannot proceed.
 *
 * @param incarnation of the process whose directory is needed, or 0 if any process will do.
 * @param served the directory of that process, or null if it is unknown.
 * @param found the other directory in which the node is running now, or null.
 */
public record AwaitedNode(
    int nodeId, long incarnation, StorageIdentity served, StorageIdentity found) {
  /** A node that only has to be running. */
  static AwaitedNode anyProcess(int nodeId) {
    return new AwaitedNode(nodeId, 0, null, null);
  }

  static List<Integer> ids(List<AwaitedNode> nodes) {
    return nodes.stream().map(AwaitedNode::nodeId).toList();
  }

  /** Whether starting the node in the right directory would end the wait. */
  boolean needsStart() {
    return served != null || found == null;
  }

  /** Whether the directory that was found may be the needed one after a move, or a copy of it. */
  boolean mayHaveMoved() {
    return found != null && (served == null || served.volumeId() == found.volumeId());
  }
}
