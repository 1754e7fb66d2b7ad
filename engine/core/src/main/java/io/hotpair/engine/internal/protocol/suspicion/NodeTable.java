package io.hotpair.engine.internal.protocol.suspicion;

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

  /** Not to be changed; an array, as going through it allocates nothing. */
  public NodeWatch[] all() {
    return nodes;
  }

  /** The node, null if it is not configured. */
  public NodeWatch find(int nodeId) {
    for (NodeWatch node : nodes) {
      if (node.nodeId() == nodeId) {
        return node;
      }
    }
    return null;
  }

  /** The node, which must be configured. */
  public NodeWatch get(int nodeId) {
    NodeWatch node = find(nodeId);
    if (node == null) {
      throw new IllegalArgumentException("node " + nodeId + " is not in the register's list");
    }
    return node;
  }

  /** Whether each node was heard at least once: only then is it known that none knows more. */
  public boolean isEveryoneHeard() {
    for (NodeWatch node : nodes) {
      if (!node.isHeard()) {
        return false;
      }
    }
    return true;
  }
}
