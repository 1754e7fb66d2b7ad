package io.hotpair.engine.simulation;

import java.util.Set;

/**
 * Which worlds are run, and how.
 *
 * @param from the first seed.
 * @param seeds how many seeds, one after another.
 * @param nodes how many nodes each world has, 2 or 3.
 * @param faults what may go wrong; each world has its own mix of them.
 * @param threads how many worlds run at the same time.
 * @param isTwice whether each world runs twice, and must have the same trace digest.
 * @param guest the user's service in it.
 * @param watchdogs how many each world has, 1 to 3.
 * @param kind of the runs.
 */
public record SimulationOptions(
    long from,
    long seeds,
    int nodes,
    Set<Fault> faults,
    int threads,
    boolean isTwice,
    Guest guest,
    int watchdogs,
    RunKind kind) {
  /** With transient faults. */
  public SimulationOptions(
      long from,
      long seeds,
      int nodes,
      Set<Fault> faults,
      int threads,
      boolean isTwice,
      Guest guest,
      int watchdogs) {
    this(from, seeds, nodes, faults, threads, isTwice, guest, watchdogs, RunKind.TRANSIENT);
  }

  /** With one watchdog. */
  public SimulationOptions(
      long from,
      long seeds,
      int nodes,
      Set<Fault> faults,
      int threads,
      boolean isTwice,
      Guest guest) {
    this(from, seeds, nodes, faults, threads, isTwice, guest, 1);
  }

  /** Checks them. */
  public SimulationOptions {
    if (nodes < 2 || nodes > 3) {
      throw new IllegalArgumentException("nodes " + nodes + ": 2 or 3");
    }
    if (seeds < 1 || threads < 1) {
      throw new IllegalArgumentException(
          "seeds " + seeds + " and threads " + threads + " must be 1 or more");
    }
    if (watchdogs < 1 || watchdogs > 3) {
      throw new IllegalArgumentException("watchdogs " + watchdogs + ": 1 to 3");
    }
    faults = Set.copyOf(faults);
  }

  /** The same with other faults. */
  SimulationOptions with(Set<Fault> otherFaults) {
    return new SimulationOptions(
        from, seeds, nodes, otherFaults, threads, isTwice, guest, watchdogs, kind);
  }

  /**
   * The kind of run and the size of the cluster, for people.
   *
   * @return for example "transient, 2 nodes, 1 watchdog".
   */
  public String label() {
    return kind
        + ", "
        + nodes
        + " nodes, "
        + watchdogs
        + (watchdogs == 1 ? " watchdog" : " watchdogs");
  }
}
