package io.hotpair.engine.harness.load;

import org.HdrHistogram.Histogram;

/**
 * What came of a load. Offered and answered include the warm-up. Of the time that counts are the
 * late operations, which found no room when they were due, the answers per second, and the
 * latencies, from the intended sending. Given up is what the system lost without an answer; the
 * measured rate is what was really sent.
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

  /** A percentile of the latencies, 0 to 100, in microseconds. */
  public double latencyMicros(double percentile) {
    return Latencies.micros(latencies, percentile);
  }

  /** Operations that were never answered, those that were given up among them. */
  public long lost() {
    return offered - answered;
  }
}
