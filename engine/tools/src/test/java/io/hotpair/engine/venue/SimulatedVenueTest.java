package io.hotpair.engine.venue;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.lab.simulator.SimRunResult;
import io.hotpair.engine.lab.simulator.Simulator;
import io.hotpair.engine.lab.simulator.plan.RunKind;
import io.hotpair.engine.lab.simulator.plan.SimulationOptions;
import io.hotpair.engine.lab.simulator.service.UserService;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The simulator must pass a correct service with a recurring timer, and detect the bugs in its
 * faulty variants.
 */
@Tag("slow")
@Tag("optimized")
@Execution(ExecutionMode.CONCURRENT)
class SimulatedVenueTest {
  private static Simulation simulate(Supplier<ReplicatedService> services) {
    return Simulation.of(services).operations(VenueOrders.list(500)).seeds(1, 25);
  }

  @Test
  void shouldPassAnEngineThatAlwaysHasATimerPending() {
    simulate(Venue::new).run();
    simulate(Venue::new).nodes(3).run();
  }

  /**
   * Returns the bugs that are detectable in one JVM. All simulated nodes share the process id and
   * the order of Set.of.
   */
  static Stream<Supplier<ReplicatedService>> sick() {
    return Stream.of(FaultyVenues.WallClock::new, FaultyVenues.StaticCounter::new);
  }

  /**
   * Few short runs restore a snapshot between two trades, or close a session with several resting
   * orders.
   */
  static Stream<Supplier<ReplicatedService>> rarelySick() {
    return Stream.of(FaultyVenues.ForgottenField::new, FaultyVenues.HashOrder::new);
  }

  @ParameterizedTest
  @MethodSource("rarelySick")
  void shouldFindARareBugInEveryLongLife(Supplier<ReplicatedService> services) {
    UserService venue = new UserService(services, VenueOrders.list(500));
    SimulationOptions options = SimulationOptions.of(2, venue).with(RunKind.LONG_LIFE);
    List<String> found = new ArrayList<>();
    for (long seed = 1; seed <= 5; seed++) {
      SimRunResult result = Simulator.trace(seed, options, 0);
      assertTrue(result.isFailed(), "seed " + seed);
      found.add(result.violation().getMessage());
    }
    assertTrue(found.toString().contains("one-state-of-the-service"), found::toString);
  }

  @ParameterizedTest
  @MethodSource("sick")
  void shouldFindWhatIsWrong(Supplier<ReplicatedService> services) {
    List<String> found = new ArrayList<>();
    boolean isFound = false;

    for (long seed = 30; seed < 55 && !isFound; seed++) {
      try {
        simulate(services).seeds(seed, 1).run();
      } catch (AssertionError e) {
        found.add(e.getMessage());
        isFound = e.getMessage().contains("one-state-of-the-service");
      }
    }
    assertTrue(isFound, found::toString);
  }
}
