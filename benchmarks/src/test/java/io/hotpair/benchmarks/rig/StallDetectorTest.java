package io.hotpair.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

class StallDetectorTest {
  private final CachedNanoClock clock = new CachedNanoClock();
  private boolean isCounting;
  private final StallDetector sleeper = new StallDetector(() -> isCounting, clock);

  @Test
  void shouldSumLongStallsDuringTheMeasurement() {
    wakeLateBy(500);
    isCounting = true;
    wakeLateBy(200); // The GC before the measurement must not count.
    wakeLateBy(5);
    wakeLateBy(100);
    wakeLateBy(40);

    assertEquals(TimeUnit.MILLISECONDS.toNanos(140), sleeper.stalledNs());
  }

  private void wakeLateBy(long ms) {
    clock.advance(StallDetector.SLEEP_NS + TimeUnit.MILLISECONDS.toNanos(ms));
    sleeper.doWork();
  }
}
