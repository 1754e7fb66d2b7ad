package io.hotpair.engine.client;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class SilenceTest {
  private final Silence silence = new Silence(0);

  @Test
  void shouldProbeAfterOneSecondAndReportAfterFive() {
    for (long ms = 100; ms <= 5_000; ms += 100) {
      assertFalse(silence.isLong());
      silence.onPoll(TimeUnit.MILLISECONDS.toNanos(ms));
      assertTrue(silence.isProbeDue() == (ms >= 1_000));
    }
    assertTrue(silence.isLong());
    silence.reset();
    assertFalse(silence.isProbeDue());
  }

  @Test
  void shouldNotBlameTheClusterForAPauseOfTheClient() {
    silence.onPoll(TimeUnit.MINUTES.toNanos(1));
    assertFalse(silence.isLong());
    assertTrue(silence.isProbeDue());
  }
}
