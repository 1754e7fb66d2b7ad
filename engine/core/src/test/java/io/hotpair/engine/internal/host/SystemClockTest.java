package io.hotpair.engine.internal.host;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.SystemEpochNanoClock;
import org.junit.jupiter.api.Test;

class SystemClockTest {
  @Test
  void shouldNotRunAheadAfterAPauseInItsReading() {
    SystemClock clock =
        new SystemClock(() -> {
          LockSupport.parkNanos(1_000_000);
          return SystemEpochNanoClock.INSTANCE.nanoTime();
        });
    clock.nanoTime();

    for (int i = 0; i < 100; i++) {
      long aheadNs = clock.nanoTime() - SystemEpochNanoClock.INSTANCE.nanoTime();
      assertTrue(aheadNs <= 1_000, aheadNs + " ns ahead");
    }
  }
}
