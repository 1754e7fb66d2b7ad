package io.hotpair.benchmarks.meter;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.benchmarks.system.Scratch;
import io.hotpair.benchmarks.system.TradingDay;
import io.hotpair.engine.process.FreePorts;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bounds what one order costs. Lower a bound when you remove work, and explain a higher one. */
class OrderCostTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"ipc, 0, 14, 10, 28", "multicast, 8, 11, 10, 34"})
  void shouldNeedNoMoreCallsThanBefore(
      String channel, int systemCalls, int clockReads, int checksums, int copies) {
    Map<Figure, Double> least = leastCosts(channel);

    assertAll(
        () -> assertBound(systemCalls, least, Figure.SYSTEM_CALLS),
        () -> assertBound(clockReads, least, Figure.CLOCK_READS),
        () -> assertBound(checksums, least, Figure.CHECKSUMS),
        () -> assertBound(copies, least, Figure.COPIES));
  }

  /** Timers add work to some orders, and to more on a slow host. The best round has none of it. */
  private Map<Figure, Double> leastCosts(String channel) {
    Map<Figure, Double> least = new EnumMap<>(Figure.class);
    try (Scratch scratch = Scratch.create(directory, "meter");
        Meter meter =
            Meter.open(
                Builds.own(),
                new Meter.Setup(
                    scratch.directory(),
                    scratch.memory(),
                    channel,
                    FreePorts.findBase(),
                    Builds.encode(TradingDay.generate(1))))) {
      for (int round = 0; round < 500; round++) {
        for (int i = 0; i < 9; i++) {
          meter.trade(1);
        }
        meter.read().forEach((figure, median) -> least.merge(figure, median, Math::min));
      }
    }
    return least;
  }

  /** A count of 0 would mean that the meter misses these calls. */
  private static void assertBound(int bound, Map<Figure, Double> least, Figure figure) {
    double count = least.get(figure);
    assertTrue(
        count <= bound && count >= Math.min(bound, 1),
        () -> figure.label() + ": " + count + ", but the bound is " + bound);
  }
}
