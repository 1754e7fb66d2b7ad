package io.hotpair.engine.simulation;

import io.hotpair.engine.flow.SentOperation;
import io.hotpair.engine.internal.snapshot.CheckedServiceFactory;
import io.hotpair.engine.lab.simulator.MinimizedRun;
import io.hotpair.engine.lab.simulator.SeedRange;
import io.hotpair.engine.lab.simulator.SimRunResult;
import io.hotpair.engine.lab.simulator.Simulator;
import io.hotpair.engine.lab.simulator.plan.SimulationOptions;
import io.hotpair.engine.lab.simulator.service.ServiceFaults;
import io.hotpair.engine.lab.simulator.service.UserOperations;
import io.hotpair.engine.lab.simulator.service.UserService;
import io.hotpair.engine.service.OperationGenerator;
import io.hotpair.engine.service.ReplicatedService;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Tests a service under simulated faults: crashes, power failures, lost and delayed messages,
 * snapshots and upgrades. Use it in a unit test. Each seed produces one reproducible simulation
 * run.
 *
 * <pre>{@code
 * Simulation.of(MyService::new).operations(operations).seeds(1, 10_000).run();
 * }</pre>
 */
public final class Simulation {
  private static final int EVENTS = 40;
  private static final int USUAL_SEEDS = 1_000;

  private final Supplier<ReplicatedService> services;
  private List<SentOperation> operations = UserOperations.anonymous(List.of(new byte[0]));
  private long from = 1;
  private long seeds = USUAL_SEEDS;
  private int nodes = 2;

  private Simulation(Supplier<ReplicatedService> services) {
    this.services = services;
  }

  /**
   * Creates a simulation of a service, with 1,000 seeds and two nodes by default.
   *
   * @param services a supplier that returns a new, empty instance of the service on each call.
   */
  public static Simulation of(Supplier<ReplicatedService> services) {
    return new Simulation(services);
  }

  /**
   * Sets the operations that the service receives, in order from the first one. The list is
   * repeated as often as needed.
   *
   * @param value the encoded operations. The list must not be empty.
   */
  public Simulation operations(List<byte[]> value) {
    if (value.isEmpty()) {
      throw new IllegalArgumentException("give at least one operation");
    }
    operations = UserOperations.anonymous(value);
    return this;
  }

  /**
   * Takes the operations, the queries and their senders from a generator. Every run receives the
   * same operations.
   *
   * @param generator is called 10,000 times before this method returns.
   */
  public Simulation generator(OperationGenerator generator) {
    operations =
        Stream.generate(SentOperation.from(generator)).limit(UserOperations.MAX_COUNT).toList();
    return this;
  }

  /**
   * Sets the range of seeds to run.
   *
   * @param first the first seed. The default is 1.
   * @param count the number of seeds. The default is 1,000.
   */
  public Simulation seeds(long first, long count) {
    from = first;
    seeds = count;
    return this;
  }

  /**
   * Sets the number of nodes in the cluster.
   *
   * @param value 2 (the default) or 3.
   */
  public Simulation nodes(int value) {
    nodes = value;
    return this;
  }

  /**
   * Runs the seeds in order, and stops at the first run that violates an invariant. Logs a warning
   * with {@link System.Logger} if no operation has changed the state, or a callback was never
   * reached.
   *
   * @throws AssertionError if an invariant is violated. The message contains the seed, the
   *     invariant, the minimized faults and operations, and the differing results or the last
   *     events. Also thrown if {@code readSnapshot} keeps part of an instance's earlier state.
   * @throws IllegalStateException if the supplier returns the same instance twice.
   */
  public void run() {
    CheckedServiceFactory factory = new CheckedServiceFactory(services);
    factory.launch(null); // Otherwise a singleton would be reported as a failed simulation run.
    factory.discardServing();
    UserService userService = new UserService(factory, new UserOperations(operations, ""));
    Optional<String> fault = userService.checkUsedInstance();
    if (fault.isPresent()) {
      throw new AssertionError(fault.get());
    }
    SimulationOptions options = SimulationOptions.of(nodes, userService);
    SeedRange range = new SeedRange(from, seeds, 1, false);
    for (long seed = from; seed < from + range.count(); seed++) {
      SimRunResult result = Simulator.trace(seed, options, 0);
      if (result.isFailed()) {
        throw failure(
            MinimizedRun.of(result, options, EVENTS, MinimizedRun.TIME_LIMIT), userService);
      }
    }
    for (String warning : userService.operations().warnings()) {
      System.getLogger(Simulation.class.getName()).log(System.Logger.Level.WARNING, warning);
    }
  }

  private AssertionError failure(MinimizedRun least, UserService user) {
    SimRunResult result = least.result();
    return new AssertionError(
        "seed "
            + result.seed()
            + " with "
            + nodes
            + " nodes: "
            + result.violation().getMessage()
            + "\n"
            + least
            + (ServiceFaults.includes(result.violation())
                ? ServiceFaults.explain(result.violation(), user)
                : "\n" + String.join("\n", result.trace())),
        result.violation());
  }
}
