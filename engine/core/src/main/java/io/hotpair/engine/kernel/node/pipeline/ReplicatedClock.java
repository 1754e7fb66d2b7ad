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

  private final EpochNanoClock hostClock;
  private long nowNs;
  private long latestNs;
  private long latestAtNs;

  /**
   * Creates a clock.
   *
   * @param nowNs the current monotonic time.
   */
  public ReplicatedClock(EpochNanoClock hostClock, long nowNs) {
    this.hostClock = hostClock;
    this.nowNs = nowNs;
    latestAtNs = nowNs;
  }

  /** Sets the current monotonic time. Call this in every duty cycle. */
  public void onTime(long timeNs) {
    nowNs = timeNs;
  }

  /** Notes a record's timestamp, so that {@link #time} does not return an earlier time. */
  public void onRecord(long timestampNs) {
    latestNs = timestampNs;
    latestAtNs = nowNs;
  }

  /** Returns the current replicated time, in nanoseconds since 1970-01-01T00:00Z. */
  long time() {
    long elapsedNs = Math.max(0, nowNs - latestAtNs);
    long continuedNs = latestNs + elapsedNs - (elapsedNs >> SLOWER_SHIFT);
    latestNs = Math.max(hostClock.nanoTime(), continuedNs);
    latestAtNs = nowNs;
    return latestNs;
  }
}
