package io.hotpair.engine.harness.load;

import java.util.concurrent.TimeUnit;

/**
 * How much load, and how fast, over all clients. The count includes the warm-up, which is left out
 * of the latencies; a load that is told to go on does so up to the most. One that lags too far ends
 * without the rest, and after the last operation it has some patience for answers. If it is
 * settling the warm-up must be answered before the rest begins: the backlog of code that was not
 * compiled yet is not the system's at that rate.
 */
public record LoadPlan(
    long ratePerSecond,
    long warmUpCount,
    long count,
    long mostCount,
    long mostLagNs,
    long patienceNs,
    boolean isSettling) {
  private static final long NS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final long MOST_RATE = 10_000_000;
  private static final long WARM_UP_SECONDS = 3;
  private static final long ANSWER_PATIENCE_S = 30;
  private static final long MEASURED_PATIENCE_S = 10;

  public LoadPlan {
    if (ratePerSecond < 1 || ratePerSecond > MOST_RATE || count < 1 || mostCount < count) {
      throw new IllegalArgumentException(
          "the rate must be 1 to 10,000,000, and the measured time must be above 0");
    }
  }

  /** So many operations; a quarter of them, but at most 3 s, warms up. */
  public static LoadPlan of(long count, long ratePerSecond) {
    return new LoadPlan(
        ratePerSecond,
        Math.min(count / 4, ratePerSecond * WARM_UP_SECONDS),
        count,
        count,
        Long.MAX_VALUE,
        TimeUnit.SECONDS.toNanos(ANSWER_PATIENCE_S),
        false);
  }

  /** For a time that is to be measured, after a warm-up. */
  public static LoadPlan ofSeconds(long ratePerSecond, double warmUpSeconds, double seconds) {
    long warmUp = Math.round(ratePerSecond * warmUpSeconds);
    long count = warmUp + Math.round(ratePerSecond * seconds);
    long patienceNs = TimeUnit.SECONDS.toNanos(MEASURED_PATIENCE_S);
    return new LoadPlan(ratePerSecond, warmUp, count, count, patienceNs, patienceNs, true);
  }

  /** The same, but it ends when its time is over, whatever could not be sent. */
  public LoadPlan inTime() {
    return new LoadPlan(ratePerSecond, warmUpCount, count, mostCount, 0, patienceNs, isSettling);
  }

  /** The same, but it may be told to go on. */
  public LoadPlan upTo(long most) {
    return new LoadPlan(ratePerSecond, warmUpCount, count, most, mostLagNs, patienceNs, isSettling);
  }

  /** When an operation, counted from 0, is meant to be sent; since the start. */
  public long intendedNs(long index) {
    long seconds = index / ratePerSecond;
    long rest = index % ratePerSecond;
    return seconds * NS_PER_SECOND + rest * NS_PER_SECOND / ratePerSecond;
  }
}
