package io.hotpair.transport.driver;

import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.EpochClock;

/**
 * An epoch clock that advances monotonically, even if the system clock is changed. An embedded
 * driver and its client use it to measure each other's silence. Immutable.
 */
final class SteadyEpochClock implements EpochClock {
  private final long startMs;
  private final long startNs = System.nanoTime();

  /**
   * Creates a clock that starts at the given time.
   *
   * @param startMs the current time in milliseconds since 1970.
   */
  SteadyEpochClock(long startMs) {
    this.startMs = startMs;
  }

  @Override
  public long time() {
    return startMs + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
  }
}
