package io.hotpair.engine.internal.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class RetentionClockTest {
  private static final long START_MS = 1_800_000_000_000L;
  private static final long DAY_MS = TimeUnit.DAYS.toMillis(1);

  private long recordMs = START_MS;
  private long hostMs = START_MS;
  private long monotonicMs = -5;
  private final RetentionClock clock =
      new RetentionClock(() -> recordMs * 1_000_000, () -> hostMs, () -> monotonicMs * 1_000_000);

  @Test
  void shouldIgnoreOneClockThatIsAhead() {
    hostMs += DAY_MS;
    assertEquals(START_MS, clock.time());

    hostMs = START_MS;
    recordMs += DAY_MS;
    assertEquals(START_MS, clock.time());

    hostMs += DAY_MS;
    assertEquals(START_MS + DAY_MS, clock.time());
  }

  @Test
  void shouldAgeFilesWhileTheClusterIsQuiet() {
    clock.time();
    for (long passedMs = 1000; passedMs <= DAY_MS; passedMs += 1000) {
      hostMs += 1000;
      monotonicMs += 1000;
      assertEquals(START_MS + passedMs, clock.time());
    }

    recordMs += DAY_MS;
    hostMs += DAY_MS;
    assertEquals(START_MS + DAY_MS, clock.time(), "the quiet time counts once");
  }

  @Test
  void shouldNotFollowAHostWhoseClocksJumpTogether() {
    clock.time();
    hostMs += DAY_MS;
    monotonicMs += DAY_MS;

    assertEquals(START_MS + 10_000, clock.time());
  }
}
