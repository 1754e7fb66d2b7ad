package io.hotpair.engine.venue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.kit.TestPair;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs a service with timers, owners, streams and sessions on a {@link TestPair}. */
@Tag("slow")
class VenuePairTest {
  private static final List<byte[]> ORDERS = VenueOrders.list(500);

  private static void askAll(TestPair pair) {
    for (byte[] order : ORDERS) {
      assertEquals(1 + 2 * Long.BYTES, pair.ask(new UnsafeBuffer(order)).capacity());
    }
  }

  @Test
  void shouldFailOverAndLetTheFormerPrimaryRejoin() {
    try (TestPair pair = TestPair.of(Venue::new).start()) {
      askAll(pair);
      int first = pair.primary();
      pair.kill(first);
      askAll(pair);
      pair.restart(first);
      pair.awaitHot();
      askAll(pair);
    }
  }

  static Stream<Supplier<ReplicatedService>> sick() {
    return Stream.of(FaultyVenues.WallClock::new, FaultyVenues.StaticCounter::new);
  }

  @ParameterizedTest
  @MethodSource("sick")
  void shouldReportThatAnEngineIsNotDeterministic(Supplier<ReplicatedService> services) {
    try (TestPair pair = TestPair.of(services).start()) {
      AssertionError failed =
          assertThrows(
              AssertionError.class,
              () -> {
                while (pair.isHot()) {
                  askAll(pair);
                }
                pair.awaitHot();
              });
      assertTrue(
          failed.getMessage().contains("the service is not deterministic"), failed.getMessage());
    }
  }
}
