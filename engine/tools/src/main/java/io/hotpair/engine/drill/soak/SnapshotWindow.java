package io.hotpair.engine.drill.soak;

import io.hotpair.engine.harness.load.Latencies;
import io.hotpair.engine.report.Json;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/**
 * A client's latencies in a window of time in which the hot node took snapshots all the time, or
 * none; one that was not finished at its end counts.
 */
record SnapshotWindow(boolean isWithSnapshots, int snapshots, Histogram latencies) {

  String text() {
    return String.format(
        Locale.ROOT,
        "%-17s %,9d answers  %2d snapshots  p50 %,7.0f  p99 %,8.0f  p99.9 %,8.0f  max %,9.0f µs",
        isWithSnapshots ? "with snapshots" : "without snapshots",
        latencies.getTotalCount(),
        snapshots,
        Latencies.micros(latencies, 50),
        Latencies.micros(latencies, 99),
        Latencies.micros(latencies, 99.9),
        Latencies.micros(latencies, 100));
  }

  Json json() {
    return new Json()
        .put("withSnapshots", isWithSnapshots)
        .put("answers", latencies.getTotalCount())
        .put("snapshots", snapshots)
        .put("latencyMicros", Latencies.json(latencies));
  }
}
