package io.hotpair.engine.kernel.node.pipeline;

import org.agrona.concurrent.EpochNanoClock;

/**
 * Generates replicated time for one thread of a node. The time normally equals the host's clock,
 * but is never earlier than the previous record's timestamp.
 *
 * <p>The last record's timestamp can be ahead of the host's clock if an earlier primary's clock was
 * fast and the error went undetected. Replicated time then advances at 15/16 of real time until the
 * host's clock catches up. Timers therefore still fire, and an error of one hour disappears after
 * 16 hours.
 */
public final class ReplicatedClock {
  private static final int SLOWER_SHIFT = 4;
  private static final long NONE = Long.MIN_VALUE;

  private final EpochNanoClock hostClock;
  private long nowNs;
  private long latestNs;

  /** Where the latest timestamp has advanced to by {@link #nowNs}, at the slower speed. */
  private long continuedNs = NONE;

  /**
   * Creates a clock.
   *
   * @param nowNs the current monotonic time.
   */
  public ReplicatedClock(EpochNanoClock hostClock, long nowNs) {
    this.hostClock = hostClock;
    this.nowNs = nowNs;
  }

  /**
   * Sets the monotonic time, which must have been read since the last call of any other method.
   * Call this in every duty cycle.
   *
   * <p>A timestamp starts to advance only here. It may be newer than the previous reading, so
   * counting from that reading would add a pause of the process to the time twice (E1).
   */
  public void onTime(long timeNs) {
    long elapsedNs = Math.max(0, timeNs - nowNs);
    continuedNs = Math.max(latestNs, continuedNs + elapsedNs - (elapsedNs >> SLOWER_SHIFT));
    nowNs = timeNs;
  }

  /** Notes a record's timestamp, so that {@link #time} does not return an earlier time. */
  public void onRecord(long timestampNs) {
    if (timestampNs != latestNs) {
      latestNs = timestampNs;
      continuedNs = NONE;
    }
  }

  /** Returns the earliest time that the next record can have, whatever the host's clock says. */
  long earliestNs() {
    return Math.max(latestNs, continuedNs);
  }

  /** Returns the current replicated time, in nanoseconds since 1970-01-01T00:00Z. */
  long time() {
    latestNs = Math.max(hostClock.nanoTime(), earliestNs());
    return latestNs;
  }
}
