package io.hotpair.engine.lab.drill.soak;

import io.hotpair.engine.lab.harness.load.Latencies;
import io.hotpair.engine.report.Json;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/**
 * A client's latencies in one time window. During the window, the hot standby takes snapshots
 * either continuously or not at all.
 *
 * @param snapshots the number of snapshots, including one that is still in progress when the window
 *     ends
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
