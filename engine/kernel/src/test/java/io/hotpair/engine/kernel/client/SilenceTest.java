package io.hotpair.engine.kernel.client;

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
      assertTrue(isProbeDue() == (ms >= 1_000));
    }
    assertTrue(silence.isLong());
    silence.reset();
    assertFalse(isProbeDue());
  }

  @Test
  void shouldNotBlameTheClusterForAPauseOfTheClient() {
    silence.onPoll(TimeUnit.MINUTES.toNanos(1));
    assertFalse(silence.isLong());
    assertTrue(isProbeDue());
  }

  private boolean isProbeDue() {
    return silence.ns() >= ClientTimings.withResendAfter(1).probeAfterNs();
  }
}
