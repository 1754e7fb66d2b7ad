package io.hotpair.engine.lab.simulator.plan;

import io.hotpair.engine.lab.simulator.service.UserService;
import java.util.Set;

/**
 * What determines a simulation run, apart from its seed.
 *
 * @param nodes the number of nodes, 2 or 3.
 * @param faults the allowed kinds of fault. Each run uses a random subset.
 * @param userService the user's service, or {@link UserService#NONE}.
 * @param watchdogs the number of watchdogs, 1 to 3.
 */
public record SimulationOptions(
    RunKind kind, int nodes, int watchdogs, Set<Fault> faults, UserService userService) {
  /** Returns the options for all transient faults and one watchdog. */
  public static SimulationOptions of(int nodes, UserService userService) {
    return new SimulationOptions(RunKind.TRANSIENT, nodes, 1, Fault.all(), userService);
  }

  /** Validates the options. */
  public SimulationOptions {
    if (nodes < 2 || nodes > 3) {
      throw new IllegalArgumentException("nodes " + nodes + ": 2 or 3");
    }

    if (watchdogs < 1 || watchdogs > 3) {
      throw new IllegalArgumentException("watchdogs " + watchdogs + ": 1 to 3");
    }
    faults = Set.copyOf(faults);
  }

  /** Returns the number of nodes in all sites. */
  public int allNodes() {
    return kind.hasSites() ? nodes + 2 : nodes;
  }

  /** Returns the number of watchdogs in all sites. */
  public int allWatchdogs() {
    return kind.hasSites() ? Math.min(3, watchdogs + 1) : watchdogs;
  }

  /** Returns a copy with different faults. */
  public SimulationOptions with(Set<Fault> otherFaults) {
    return new SimulationOptions(kind, nodes, watchdogs, otherFaults, userService);
  }

  public SimulationOptions with(RunKind otherKind) {
    return new SimulationOptions(otherKind, nodes, watchdogs, faults, userService);
  }

  public SimulationOptions withSize(int nodeCount, int watchdogCount) {
    return new SimulationOptions(kind, nodeCount, watchdogCount, faults, userService);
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
