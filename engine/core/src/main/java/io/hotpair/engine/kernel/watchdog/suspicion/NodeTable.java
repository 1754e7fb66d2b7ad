package io.hotpair.engine.kernel.watchdog.suspicion;

import java.util.SortedSet;

/** The configured nodes, in ascending order of their ids. */
public final class NodeTable {
  private final NodeWatch[] nodes;

  public NodeTable(SortedSet<Integer> nodeIds, WatchdogTimings timings, long nowNs) {
    nodes = new NodeWatch[nodeIds.size()];
    int i = 0;
    for (int nodeId : nodeIds) {
      nodes[i++] = new NodeWatch(nodeId, timings, nowNs);
    }
  }

  /**
   * Returns all nodes. The caller must not modify the array, which is exposed so that iteration
   * does not allocate.
   */
  public NodeWatch[] all() {
    return nodes;
  }

  /** Returns the node with the given id, or null if it is not configured. */
  public NodeWatch find(int nodeId) {
    for (NodeWatch node : nodes) {
      if (node.nodeId() == nodeId) {
        return node;
      }
    }
    return null;
  }

  /** Returns the node with the given id, which must be configured. */
  public NodeWatch get(int nodeId) {
    NodeWatch node = find(nodeId);
    if (node == null) {
      throw new IllegalArgumentException("node " + nodeId + " is not in the register's list");
    }
    return node;
  }

  /**
   * Returns whether every node has sent at least one heartbeat. Until then, a silent node might
   * have newer state than the others.
   */
  public boolean isEveryoneHeard() {
    for (NodeWatch node : nodes) {
      if (!node.isHeard()) {
        return false;
      }
    }
    return true;
  }
}
