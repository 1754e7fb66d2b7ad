package io.hotpair.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;

class SleeperTest {
  private final CachedNanoClock clock = new CachedNanoClock();
  private boolean isCounting;
  private final Sleeper sleeper = new Sleeper(() -> isCounting, clock);

  @Test
  void shouldAddUpLongStandstillsWhileTheLoadCounts() {
    wakeLateBy(500);
    isCounting = true;
    wakeLateBy(200); // The GC before the measurement must not count.
    wakeLateBy(5);
    wakeLateBy(100);
    wakeLateBy(40);

    assertEquals(TimeUnit.MILLISECONDS.toNanos(140), sleeper.stoodStillNs());
  }

  private void wakeLateBy(long ms) {
    clock.advance(Sleeper.SLEEP_NS + TimeUnit.MILLISECONDS.toNanos(ms));
    sleeper.doWork();
  }
}
