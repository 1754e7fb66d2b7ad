package io.hotpair.benchmarks.result;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What one run of one system gave; the label is what was asked of it, such as "10,000/s". Figures
 * are in order, and their names end with their unit. The curve has rows of percentile and µs, the
 * series of seconds, mean µs, greatest µs and answers; either may be empty.
 */
public record RunResult(
    String system,
    String label,
    int run,
    Map<String, Double> figures,
    List<double[]> curve,
    List<double[]> series) {
  /** Keeps its own copies, in order. */
  public RunResult {
    figures = new LinkedHashMap<>(figures);
    curve = List.copyOf(curve);
    series = List.copyOf(series);
  }
}
