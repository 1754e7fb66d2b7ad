package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.snapshot.CheckedServiceFactory;
import io.hotpair.engine.service.ReplicatedService;
import java.util.List;
import java.util.function.Supplier;

/**
 * Has a service go through thousands of hostile worlds in a unit test: crashes, losses of power,
 * lost and late messages, snapshots, upgrades. Each seed makes one, always the same.
 *
 * <pre>{@code
 * Simulation.of(MyService::new).operations(operations).seeds(1, 10_000).run();
 * }</pre>
 */
public final class Simulation {
  private static final int EVENTS = 40;
  private static final int USUAL_SEEDS = 1_000;

  private final Supplier<ReplicatedService> services;
  private List<byte[]> operations = List.of(new byte[0]);
  private long from = 1;
  private long seeds = USUAL_SEEDS;
  private int nodes = 2;

  private Simulation(Supplier<ReplicatedService> services) {
    this.services = services;
  }

  /**
   * A simulation of a service.
   *
   * @param services gives a new, empty instance at each call.
   * @return with a thousand seeds and two nodes.
   */
  public static Simulation of(Supplier<ReplicatedService> services) {
    return new Simulation(services);
  }

  /**
   * Sets what clients offer, again and again.
   *
   * @param value one operation or more.
   * @return this.
   */
  public Simulation operations(List<byte[]> value) {
    operations = List.copyOf(value);
    return this;
  }

  /**
   * Sets which worlds are run.
   *
   * @param first seed.
   * @param count how many seeds.
   * @return this.
   */
  public Simulation seeds(long first, long count) {
    from = first;
    seeds = count;
    return this;
  }

  /**
   * Sets how many nodes each world has.
   *
   * @param value 2 or 3.
   * @return this.
   */
  public Simulation nodes(int value) {
    nodes = value;
    return this;
  }

  /**
   * Runs the worlds, until a promise is broken in one of them.
   *
   * @throws AssertionError that names the seed, the promise, the fewest faults and operations that
   *     it takes, and what happened then.
   * @throws IllegalStateException if the supplier returns the same instance twice.
   */
  public void run() {
    CheckedServiceFactory factory = new CheckedServiceFactory(services);
    factory.launch(null); // else a singleton would be reported as a failed simulation run
    Guest guest = new Guest(factory, operations);
    SimulationOptions options =
        new SimulationOptions(from, seeds, nodes, Fault.all(), 1, false, guest);
    for (long seed = from; seed < from + seeds; seed++) {
      WorldResult result = Simulator.trace(seed, options, 0);
      if (result.isFailed()) {
        throw failure(LeastWorld.of(result, options, EVENTS));
      }
    }
  }

  private static AssertionError failure(LeastWorld least) {
    WorldResult result = least.result();
    return new AssertionError(
        "seed "
            + result.seed()
            + " with "
            + result.nodes()
            + " nodes: "
            + result.violation().getMessage()
            + "\n"
            + least
            + "\n"
            + String.join("\n", result.trace()),
        result.violation());
  }
}
