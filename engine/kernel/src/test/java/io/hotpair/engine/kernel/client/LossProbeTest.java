package io.hotpair.engine.kernel.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LossProbeTest {
  private static final long MS = 1_000_000;

  @ParameterizedTest
  @CsvSource({"100, 2, 3, 5", "30000, 38, 76, 151"})
  void shouldProbeThreeTimesAfterTheMeasuredRoundTrip(
      long roundTripUs, long first, long second, long third) {
    LossProbe probe = new LossProbe();
    long nowNs = 0;
    for (int i = 1; i <= 100; i++) {
      probe.onSent(i, nowNs);
      nowNs += roundTripUs * 1_000;
      assertFalse(probe.isDue(nowNs));
      probe.onAnswer(i, nowNs);
    }
    probe.onSent(101, nowNs);

    List<Long> probedAtMs = new ArrayList<>();
    for (long ms = 1; ms < 1_000; ms++) {
      if (probe.isDue(nowNs + ms * MS)) {
        probedAtMs.add(ms);
      }
    }

    assertEquals(List.of(first, second, third), probedAtMs);
  }
}
