package io.hotpair.engine.harness.load;

import io.hotpair.engine.report.Json;
import java.util.Collection;
import org.HdrHistogram.Histogram;

/** How latencies, which are recorded in nanoseconds, are told. */
public final class Latencies {
  private static final double NS_PER_US = 1_000.0;
  private static final double NS_PER_TENTH_US = 100.0;

  private Latencies() {}

  /** A percentile, 0 to 100, in microseconds. */
  public static double micros(Histogram latencies, double percentile) {
    return latencies.getValueAtPercentile(percentile) / NS_PER_US;
  }

  /** The usual percentiles for machines, in microseconds to a tenth. */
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

  /** Of several runs' figures, in any order, the middle one, or the mean of the two there. */
  public static double median(Collection<Double> values) {
    double[] sorted = values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
    int half = sorted.length / 2;
    return sorted.length % 2 == 1 ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
  }
}
