package io.hotpair.engine.recovery;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.SystemEpochNanoClock;

/**
 * The nodes' clock. It starts in the past, so that a walk can skip weekends. Retention compares
 * timestamps with the real clock, so the age limit includes this clock's lag.
 */
final class ClusterClock implements EpochNanoClock {
  private static final int KEPT_HOURS = 24;
  private static final int WEEKEND_HOURS = 48;

  private final AtomicInteger lagHours;

  ClusterClock(int weekends) {
    lagHours = new AtomicInteger(weekends * WEEKEND_HOURS);
  }

  /** Each node deletes the earlier outputs at its next start. */
  void skipWeekend() {
    lagHours.addAndGet(-WEEKEND_HOURS);
  }

  boolean lags() {
    return lagHours.get() > 0;
  }

  int outputLogHours() {
    return lagHours.get() + KEPT_HOURS;
  }

  @Override
  public long nanoTime() {
    return SystemEpochNanoClock.INSTANCE.nanoTime() - TimeUnit.HOURS.toNanos(lagHours.get());
  }
}
