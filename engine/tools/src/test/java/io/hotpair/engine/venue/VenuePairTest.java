package io.hotpair.engine.venue;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.kit.TestPair;
import io.hotpair.testing.TestTimeouts;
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

  private static TestPair start(Supplier<ReplicatedService> services) {
    return TestPair.of(services)
        .set(Setting.PATIENCE_FLOOR_US, TestTimeouts.FAILURE_DETECTION_US)
        .start();
  }

  private static void askAll(TestPair pair) {
    for (byte[] order : ORDERS) {
      assertEquals(1 + 2 * Long.BYTES, pair.ask(new UnsafeBuffer(order)).capacity());
    }
  }

  @Test
  void shouldFailOverAndLetTheFormerPrimaryRejoin() {
    try (TestPair pair = start(Venue::new)) {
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
    try (TestPair pair = start(services)) {
      assertFails(
          AssertionError.class,
          () -> {
            while (pair.isHot()) {
              askAll(pair);
            }
            pair.awaitHot();
          },
          "the service is not deterministic");
    }
  }
}
