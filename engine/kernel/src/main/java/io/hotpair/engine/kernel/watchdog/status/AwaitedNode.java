package io.hotpair.engine.kernel.watchdog.status;

import io.hotpair.engine.kernel.model.StorageIdentity;
import java.util.List;

/**
 * A node without which the watchdog cannot proceed.
 *
 * @param incarnation identifies the earlier process whose directory is needed, or is 0 if any
 *     directory is acceptable.
 * @param served the directory of that earlier process, or null if it is unknown.
 * @param found the directory in which the node is running now, or null unless the node is running
 *     in a different directory.
 */
public record AwaitedNode(
    int nodeId, long incarnation, StorageIdentity served, StorageIdentity found) {
  /** Returns an awaited node that may run in any directory. */
  public static AwaitedNode anyProcess(int nodeId) {
    return new AwaitedNode(nodeId, 0, null, null);
  }

  public static List<Integer> ids(List<AwaitedNode> nodes) {
    return nodes.stream().map(AwaitedNode::nodeId).toList();
  }

  /** Returns whether starting the node in the needed directory would unblock the watchdog. */
  boolean needsStart() {
    return served != null || found == null;
  }

  /**
   * Returns whether the directory in which the node is running may be the needed directory, moved
   * or copied to a new location.
   */
  boolean mayHaveMoved() {
    return found != null && (served == null || served.volumeId() == found.volumeId());
  }
}
