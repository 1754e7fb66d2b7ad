package io.hotpair.benchmarks.meter;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.benchmarks.system.Builds;
import io.hotpair.benchmarks.system.Scratch;
import io.hotpair.benchmarks.system.TradingDay;
import io.hotpair.engine.process.FreePorts;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Bounds what one order costs. Lower a bound when you remove work, and explain a higher one. The
 * clock is stepped, so calls that only elapsed time makes due, such as a poll of the control
 * streams, fall outside the median order. {@code bench meter} uses the real clock.
 */
class OrderCostTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"ipc, 0, 14, 10, 28", "multicast, 8, 11, 10, 33"})
  void shouldNeedNoMoreCallsThanBefore(
      String channel, int systemCalls, int clockReads, int checksums, int copies) {
    Map<Figure, Double> costs = medianCosts(channel);

    assertAll(
        // Three sends, three reads and two polls. With fewer, the meter may have missed a new call.
        () -> assertEquals(systemCalls, costs.get(Figure.SYSTEM_CALLS), "system calls"),
        () -> assertBound(clockReads, costs, Figure.CLOCK_READS),
        () -> assertBound(checksums, costs, Figure.CHECKSUMS),
        () -> assertBound(copies, costs, Figure.COPIES));
  }

  /** Timers and fills add datagrams to some orders, which the lower quartile leaves out. */
  @Test
  void shouldSendNoMoreDatagramsForALoneOrderThanBefore() {
    long[] counts =
        metered(
            "multicast",
            meter -> LongStream.generate(meter::datagramsOfLoneOrder).limit(41).sorted().toArray());

    assertEquals(6, counts[counts.length / 4], () -> Arrays.toString(counts));
  }

  /** Timers add work to a few orders, which the median leaves out. */
  private Map<Figure, Double> medianCosts(String channel) {
    return metered(
        channel,
        meter -> {
          for (int i = 0; i < 4_500; i++) {
            meter.trade(1);
          }
          return meter.read();
        });
  }

  private <T> T metered(String channel, Function<Meter, T> work) {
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
      meter.stepClock();
      return work.apply(meter);
    }
  }

  /** A count of 0 would mean that the meter misses these calls. */
  private static void assertBound(int bound, Map<Figure, Double> costs, Figure figure) {
    double count = costs.get(figure);
    assertTrue(
        count <= bound && count >= Math.min(bound, 1),
        () -> figure.label() + ": " + count + ", but the bound is " + bound);
  }
}
