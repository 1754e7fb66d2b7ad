package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.lab.drill.Saturation.Outage;
import io.hotpair.engine.lab.harness.load.LoadResult;
import java.util.List;
import java.util.function.LongUnaryOperator;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

/** Judges a load of 10 s, in which operation n is due after n ms. */
class SaturationTest {
  private static final long MS = 1_000_000;
  private static final List<Outage> FROM_2_TO_5_S = List.of(new Outage(2_000 * MS, 5_000 * MS));

  @Test
  void shouldShowAllPercentilesIfTheMachineKeepsUp() {
    String text = describe(judge(n -> n + 1, List.of()));
    assertTrue(text.matches("latency at 1,000/s.* p50 .* p99 .* p99.9 .* max .*"), text);
  }

  @Test
  void shouldShowNoLatencyIfTheQueueGrows() {
    Saturation saturation = judge(n -> 2 * n, List.of());
    assertTrue(saturation.isSaturated());
    assertTrue(describe(saturation).startsWith("SATURATED"));
    assertFalse(describe(saturation).contains("µs"));
  }

  @Test
  void shouldShowOnlyTheMedianIfTheMachineStalledForASecond() {
    Saturation saturation = judge(n -> n > 2_000 && n < 3_000 ? 3_000 : n + 1, List.of());
    assertFalse(saturation.isSaturated());
    String text = describe(saturation);
    assertTrue(text.contains("p50") && text.contains("saturated") && !text.contains("p99"), text);
  }

  @Test
  void shouldNotCountAFaultsGapOrTheQueueBehindIt() {
    Saturation saturation =
        judge(n -> n > 1_990 ? Math.max(n + 1, 5_000 + (n - 2_000) / 2) : n + 1, FROM_2_TO_5_S);
    assertEquals(0, saturation.late());
    assertFalse(saturation.isTailSaturated());
  }

  @Test
  void shouldNotLetAFaultHideSaturation() {
    assertTrue(judge(n -> 2 * n, FROM_2_TO_5_S).isSaturated());
  }

  @Test
  void shouldNotTakeLostOperationsForSaturation() {
    assertEquals(
        new Saturation(0, 0),
        Saturation.of(1, 10, n -> n * MS, n -> Saturation.UNANSWERED, List.of()));
  }

  private static Saturation judge(LongUnaryOperator answeredMs, List<Outage> outages) {
    return Saturation.of(1, 10_000, n -> n * MS, n -> answeredMs.applyAsLong(n) * MS, outages);
  }

  private static String describe(Saturation saturation) {
    LoadResult load = new LoadResult(1, 1, 0, 0, 0, 1_000, 1_000, new Histogram(3));
    return String.join("\n", saturation.describe(load));
  }
}
