package io.hotpair.engine.lab.harness.load;

import io.hotpair.engine.report.Json;
import java.util.Collection;
import org.HdrHistogram.Histogram;

/** Helpers for reporting latencies that were recorded in nanoseconds. */
public final class Latencies {
  private static final double NS_PER_US = 1_000.0;
  private static final double NS_PER_TENTH_US = 100.0;

  private Latencies() {}

  /** Returns the latency at a percentile (0 to 100), in microseconds. */
  public static double micros(Histogram latencies, double percentile) {
    return latencies.getValueAtPercentile(percentile) / NS_PER_US;
  }

  /** Returns the standard percentiles as JSON, in microseconds with one decimal place. */
  public static Json json(Histogram latencies) {
    return new Json()
        .put("p50", rounded(latencies, 50))
        .put("p99", rounded(latencies, 99))
        .put("p999", rounded(latencies, 99.9))
        .put("max", rounded(latencies, 100));
  }

  private static double rounded(Histogram latencies, double percentile) {
    return Math.round(latencies.getValueAtPercentile(percentile) / NS_PER_TENTH_US) / 10.0;
  }

  /** Returns the median. The values need not be sorted. */
  public static double median(Collection<Double> values) {
    double[] sorted = values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    int half = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
  }
}
