package io.hotpair.engine.simulation;

import java.util.Set;

/**
 * The options for a range of simulation runs.
 *
 * @param from the first seed.
 * @param seeds the number of consecutive seeds.
 * @param nodes the number of nodes, 2 or 3.
 * @param faults the allowed kinds of fault. Each run uses a random subset.
 * @param threads the number of runs that execute in parallel.
 * @param isTwice whether each seed runs twice, to check that both trace digests are equal.
 * @param userService the user's service, or {@link UserService#NONE}.
 * @param watchdogs the number of watchdogs, 1 to 3.
 * @param kind the kind of run.
 */
public record SimulationOptions(
    long from,
    long seeds,
    int nodes,
    Set<Fault> faults,
    int threads,
    boolean isTwice,
    UserService userService,
    int watchdogs,
    RunKind kind) {
  /** Creates options for runs with transient faults. */
  public SimulationOptions(
      long from,
      long seeds,
      int nodes,
      Set<Fault> faults,
      int threads,
      boolean isTwice,
      UserService userService,
      int watchdogs) {
    this(from, seeds, nodes, faults, threads, isTwice, userService, watchdogs, RunKind.TRANSIENT);
  }

  /** Creates options for runs with transient faults and one watchdog. */
  public SimulationOptions(
      long from,
      long seeds,
      int nodes,
      Set<Fault> faults,
      int threads,
      boolean isTwice,
      UserService userService) {
    this(from, seeds, nodes, faults, threads, isTwice, userService, 1);
  }

  /** Validates the options. */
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

  /** Returns a copy with different faults. */
  SimulationOptions with(Set<Fault> otherFaults) {
    return new SimulationOptions(
        from, seeds, nodes, otherFaults, threads, isTwice, userService, watchdogs, kind);
  }

  /**
   * Describes the kind of run and the cluster size, for example "transient, 2 nodes, 1 watchdog".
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
