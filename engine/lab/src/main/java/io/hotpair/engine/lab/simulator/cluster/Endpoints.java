package io.hotpair.engine.lab.simulator.cluster;

/**
 * The addresses in one cluster's network. Their order is: each node's first process, the first
 * watchdog, the clients, the extra node processes, the other watchdogs, and the links.
 */
record Endpoints(int nodes, int clients, int watchdogs) {
  /** The first process of each node does not count as extra. */
  private static final int MAX_EXTRA_PROCESSES = 6;

  int ofClient(int index) {
    return nodes + 1 + index;
  }

  int ofWatchdog(int index) {
    return index == 0 ? nodes : endOfProcesses() + index - 1;
  }

  /** Returns whether there is an endpoint for a node process, counted in the order of starting. */
  boolean hasProcess(int index) {
    return index < nodes + MAX_EXTRA_PROCESSES;
  }

  int ofProcess(int index) {
    if (!hasProcess(index)) {
      throw new IllegalStateException("more than " + MAX_EXTRA_PROCESSES + " other processes");
    }
    return index < nodes ? index : endOfClients() + index - nodes;
  }

  /** Returns the endpoint at which a node process of the other cluster subscribes. */
  int ofLink(int processIndex) {
    return endOfProcesses() + watchdogs - 1 + processIndex;
  }

  /** A link is a client of its source. */
  boolean isClient(int endpoint) {
    return (endpoint > nodes && endpoint < endOfClients()) || endpoint >= ofLink(0);
  }

  int endOfClients() {
    return ofClient(clients);
  }

  int endOfProcesses() {
    return endOfClients() + MAX_EXTRA_PROCESSES;
  }

  int count(boolean isLinked) {
    return ofLink(isLinked ? nodes + MAX_EXTRA_PROCESSES : 0);
  }
}
