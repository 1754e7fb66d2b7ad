package io.hotpair.engine.lab.harness.load;

import org.HdrHistogram.Histogram;

/**
 * The result of a load. The offered and answered counts include the warm-up. The late count, the
 * answer rate and the latencies cover only the measured period.
 *
 * @param givenUp the number of operations that the system dropped without an answer
 * @param late the number of operations that could not be sent on time because of back pressure
 * @param measuredRate the actual send rate, in operations per second
 * @param latencies the time from each operation's intended send time to its answer
 */
public record LoadResult(
    long offered,
    long answered,
    long outOfOrder,
    long givenUp,
    long late,
    double measuredRate,
    double answersPerSecond,
    Histogram latencies) {

  /** Returns the latency at a percentile (0 to 100), in microseconds. */
  public double latencyMicros(double percentile) {
    return Latencies.micros(latencies, percentile);
  }

  /** Returns the number of unanswered operations, including {@link #givenUp}. */
  public long lost() {
    return offered - answered;
  }
}
