package io.hotpair.engine.lab.harness.load;

import java.util.concurrent.TimeUnit;

/**
 * The size and rate of a load, summed over all clients.
 *
 * @param warmUpCount the number of initial operations whose latencies are not recorded
 * @param count the number of operations, including the warm-up
 * @param mostCount the maximum number of operations if the load is extended beyond {@code count}
 * @param mostLagNs how long the load may overrun its planned end before the remaining operations
 *     are dropped
 * @param answerTimeoutNs how long to wait for answers after the last operation
 * @param isSettling whether to wait for all warm-up answers before the measurement begins. Waiting
 *     excludes the backlog that builds up before the JIT compiler has run.
 */
public record LoadPlan(
    long ratePerSecond,
    long warmUpCount,
    long count,
    long mostCount,
    long mostLagNs,
    long answerTimeoutNs,
    boolean isSettling) {
  private static final long NS_PER_SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final long MOST_RATE = 10_000_000;
  private static final long WARM_UP_SECONDS = 3;
  private static final long ANSWER_TIMEOUT_S = 30;
  private static final long MEASURED_TIMEOUT_S = 10;

  public LoadPlan {
    if (ratePerSecond < 1 || ratePerSecond > MOST_RATE || count < 1 || mostCount < count) {
      throw new IllegalArgumentException(
          "the rate must be 1 to 10,000,000, and the measured time must be above 0");
    }
  }

  /**
   * Returns a plan for {@code count} operations. The first quarter of the operations is the
   * warm-up, but the warm-up is limited to 3 s.
   */
  public static LoadPlan of(long count, long ratePerSecond) {
    return new LoadPlan(
        ratePerSecond,
        Math.min(count / 4, ratePerSecond * WARM_UP_SECONDS),
        count,
        count,
        Long.MAX_VALUE,
        TimeUnit.SECONDS.toNanos(ANSWER_TIMEOUT_S),
        false);
  }

  /** Returns a plan for a warm-up followed by a measured period. */
  public static LoadPlan ofSeconds(long ratePerSecond, double warmUpSeconds, double seconds) {
    long warmUp = Math.round(ratePerSecond * warmUpSeconds);
    long count = warmUp + Math.round(ratePerSecond * seconds);
    long answerTimeoutNs = TimeUnit.SECONDS.toNanos(MEASURED_TIMEOUT_S);
    return new LoadPlan(
        ratePerSecond, warmUp, count, count, answerTimeoutNs, answerTimeoutNs, true);
  }

  /** Returns a copy that ends at the planned time, even if some operations have not been sent. */
  public LoadPlan inTime() {
    return new LoadPlan(
        ratePerSecond, warmUpCount, count, mostCount, 0, answerTimeoutNs, isSettling);
  }

  /** Returns a copy that records the latency of every operation. */
  public LoadPlan withoutWarmUp() {
    return new LoadPlan(ratePerSecond, 0, count, mostCount, mostLagNs, answerTimeoutNs, isSettling);
  }

  /** Returns a copy that can be extended to {@code most} operations. */
  public LoadPlan upTo(long most) {
    return new LoadPlan(
        ratePerSecond, warmUpCount, count, most, mostLagNs, answerTimeoutNs, isSettling);
  }

  /**
   * Returns an operation's intended send time, relative to the start of the load. The index starts
   * at 0.
   */
  public long intendedNs(long index) {
    long seconds = index / ratePerSecond;
    long rest = index % ratePerSecond;
    return seconds * NS_PER_SECOND + rest * NS_PER_SECOND / ratePerSecond;
  }
}
