package io.hotpair.engine.kernel.watchdog.suspicion;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.protocol.View;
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

  /** Marks the nodes of the inactive site (X1). */
  public void markInactive(Sites sites, View view, SiteState state) {
    long inactive = sites.inactiveNodes(view, state);
    for (NodeWatch node : nodes) {
      // A standby watchdog learns of a switch's end only after the dropped nodes have slowed down.
      boolean mayHaveLeft =
          sites.exist()
              && view.version() > 0
              && node.report().version() > view.version()
              && node.report().role() == NodeRole.CATCHING_UP;
      node.inactive((inactive >>> node.nodeId() & 1) != 0 || mayHaveLeft);
    }
  }

  /** Notes that this watchdog declines the nodes' fast heartbeats (X4). */
  public void paceAll() {
    for (NodeWatch node : nodes) {
      node.pace();
    }
  }

  /**
   * Returns whether every node of the active site has sent at least one heartbeat. Until then, a
   * silent node might have newer state than the others.
   */
  public boolean isEveryoneHeard() {
    for (NodeWatch node : nodes) {
      if (!node.isHeard() && !node.isInactive()) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the process that a view names as its primary is sending heartbeats. */
  public boolean isPrimaryAlive(View view, long nowNs) {
    NodeWatch primary = find(view.primaryId());
    return view.version() > 0
        && primary != null
        && primary.isAlive(view.incarnationOf(view.primaryId()), nowNs);
  }
}
