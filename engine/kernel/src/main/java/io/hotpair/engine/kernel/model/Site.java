package io.hotpair.engine.kernel.model;

import io.hotpair.engine.protocol.View;

/**
 * The nodes and watchdogs in one location.
 *
 * @param processes a bit mask of {@link ProcessIds}.
 */
public record Site(String name, long processes) {
  private static final long NODES = (1L << NodeIds.MAX) - 1;

  public boolean has(int processId) {
    return processId >= 0 && (processes >>> processId & 1) != 0;
  }

  /** Returns the site's nodes, with one bit per node id. */
  public long nodes() {
    return processes & NODES;
  }

  public int nodeCount() {
    return Long.bitCount(nodes());
  }

  public boolean hasWatchdog() {
    return processes != nodes();
  }

  /** Returns how many members the site needs before a switch to it may end (X1). */
  public int neededMembers() {
    return Math.min(2, nodeCount());
  }

  /** Returns how many of a view's members are in this site. */
  public int membersIn(View view) {
    int count = 0;
    for (int i = 0; i < view.members().size(); i++) {
      count += has(view.members().get(i).nodeId()) ? 1 : 0;
    }
    return count;
  }
}
