package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.engine.lab.harness.load.LoadResult;
import io.hotpair.engine.lab.harness.runqueue.RunQueueLatency;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of one load, with its {@link LatencySeries#rows} and the delays that the machine
 * caused.
 */
record Measurement(
    LoadResult load,
    List<double[]> series,
    RunQueueLatency runQueue,
    long stalledNs,
    double compilersPercent) {
  static final String RUN_QUEUE_MAX = RunQueueLatency.NAME + " max µs";

  private static final double NS_PER_MS = 1e6;
  private static final double[] CURVE = {
    0, 10, 20, 30, 40, 50, 60, 70, 80, 90, 95, 97.5, 99, 99.5, 99.9, 99.95, 99.99, 99.995, 99.999,
    100
  };

  /** Returns the metrics, keyed by name and unit. */
  Map<String, Double> figures() {
    Map<String, Double> figures = new LinkedHashMap<>();
    // Omit the latencies if no measured operation was answered, because 0 would be misleading.
    if (load.latencies().getTotalCount() > 0) {
      figures.put("p50 µs", load.latencyMicros(50));
      figures.put("p90 µs", load.latencyMicros(90));
      figures.put("p99 µs", load.latencyMicros(99));
      figures.put("p99.9 µs", load.latencyMicros(99.9));
      figures.put("max µs", load.latencyMicros(100));
    }
    figures.put(RunQueueLatency.NAME + " p99 µs", runQueue.p99Micros());
    figures.put(RUN_QUEUE_MAX, runQueue.maxMicros());
    figures.put(RunResult.STALLED, stalledNs / NS_PER_MS);
    figures.put(RunResult.COMPILERS, compilersPercent);
    figures.put("answers/s", load.answersPerSecond());
    figures.put("late %", load.offered() == 0 ? 0 : 100.0 * load.late() / load.offered());
    figures.put("unanswered", (double) load.lost());
    return figures;
  }

  List<double[]> curve() {
    List<double[]> curve = new ArrayList<>();
    for (double percentile : CURVE) {
      curve.add(new double[] {percentile, load.latencyMicros(percentile)});
    }
    return curve;
  }
}
