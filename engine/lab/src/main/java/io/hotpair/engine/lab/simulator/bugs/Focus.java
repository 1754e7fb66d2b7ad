package io.hotpair.engine.lab.simulator.bugs;

import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.RunKind;
import io.hotpair.engine.lab.simulator.plan.SimulationOptions;
import io.hotpair.engine.lab.simulator.scripts.Scenarios;
import io.hotpair.engine.lab.simulator.service.UserService;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Defines the runs that trigger an injected bug, and the invariant that must detect the bug. A
 * focused run has a high load, and all of its faults occur frequently.
 *
 * @param durability the durability mode of every run, or null if the seed chooses the mode.
 * @param scenario a script that replaces the fault phase, or null. Random faults also occur during
 *     the script.
 */
public record Focus(
    String invariant,
    SimulationOptions options,
    Durability durability,
    Consumer<Scenarios> scenario) {
  /**
   * The invariants that diverging histories violate. Timing decides which of these violations is
   * detected first.
   */
  private static final Set<String> DIVERGENCE =
      Set.of("one-operation-per-sequence", "one-history", "exactly-once");

  /** Returns a focus with transient faults, two nodes and one watchdog. */
  public static Focus detectedBy(String invariant, Fault... faults) {
    return new Focus(
        invariant,
        new SimulationOptions(RunKind.TRANSIENT, 2, 1, Set.of(faults), UserService.NONE),
        null,
        null);
  }

  /** Returns whether a violation of the given invariant counts as detecting the bug. */
  public boolean expects(String failed) {
    return failed.equals(invariant)
        || (DIVERGENCE.contains(invariant) && DIVERGENCE.contains(failed));
  }

  Focus kind(RunKind other) {
    return new Focus(invariant, options.with(other), durability, scenario);
  }

  Focus nodes(int count) {
    return new Focus(invariant, options.withSize(count, options.watchdogs()), durability, scenario);
  }

  Focus watchdogs(int count) {
    return new Focus(invariant, options.withSize(options.nodes(), count), durability, scenario);
  }

  public Focus durability(Durability mode) {
    return new Focus(invariant, options, mode, scenario);
  }

  public Focus scenario(Consumer<Scenarios> script) {
    return new Focus(invariant, options, durability, script);
  }
}
