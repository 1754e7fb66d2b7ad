package io.hotpair.engine.venue;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.simulation.Simulation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulator passes an engine whose timer never ends, and finds what is wrong with others. */
@Tag("slow")
class SimulatedVenueTest {
  private static Simulation simulate(Supplier<ReplicatedService> services) {
    return Simulation.of(services).operations(VenueOrders.list(500)).seeds(1, 25);
  }

  @Test
  void shouldPassAnEngineThatAlwaysHasATimerPending() {
    simulate(Venue::new).run();
    simulate(Venue::new).nodes(3).run();
  }

  /** Those of one JVM: all nodes of a world have its process id, and its order of Set.of. */
  static Stream<Supplier<ReplicatedService>> sick() {
    return Stream.of(
        SickVenues.WallClock::new,
        SickVenues.HashOrder::new,
        SickVenues.ForgottenField::new,
        SickVenues.StaticCounter::new);
  }

  /** From a world on in which a snapshot that lacks something is taken up. */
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
