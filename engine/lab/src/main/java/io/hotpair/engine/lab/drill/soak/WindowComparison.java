package io.hotpair.engine.lab.drill.soak;

import io.hotpair.engine.lab.harness.load.Latencies;
import io.hotpair.engine.report.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/**
 * Compares client latencies between two kinds of time window: those in which the hot standby takes
 * snapshots, and those in which it takes none. The two kinds alternate within one run.
 */
record WindowComparison(List<SnapshotWindow> windows) {
  private static final double[] PERCENTILES = {50, 99, 99.9};

  static String rule() {
    return "criterion: the median window's p99 with snapshots is not above the worst window's p99"
        + " without";
  }

  /**
   * Returns the latency at the given percentile for each time window with snapshots, or for each
   * window without.
   */
  private List<Double> values(boolean isWithSnapshots, double percentile) {
    return windows.stream()
        .filter(window -> window.isWithSnapshots() == isWithSnapshots)
        .map(window -> Latencies.micros(window.latencies(), percentile))
        .toList();
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    for (double percentile : PERCENTILES) {
      List<Double> without = values(false, percentile);
      List<Double> with = values(true, percentile);
      lines.add(
          String.format(
              Locale.ROOT,
              "p%-5s median (min to max) without %,.0f (%,.0f to %,.0f) µs, with %,.0f (%,.0f to"
                  + " %,.0f) µs: %.2f times",
              percentile == Math.rint(percentile)
                  ? Long.toString((long) percentile)
                  : Double.toString(percentile),
              Latencies.median(without),
              Collections.min(without),
              Collections.max(without),
              Latencies.median(with),
              Collections.min(with),
              Collections.max(with),
              Latencies.median(with) / Latencies.median(without)));
    }
    return lines;
  }

  List<String> problems() {
    List<String> problems = new ArrayList<>();
    double with = Latencies.median(values(true, 99));
    double worst = Collections.max(values(false, 99));
    if (with > worst) {
      problems.add(
          String.format(
              Locale.ROOT,
              "the client's p99 is worse while snapshots are taken: %,.0f µs, at most %,.0f µs"
                  + " without",
              with,
              worst));
    }
    if (windows.stream().anyMatch(window -> window.isWithSnapshots() && window.snapshots() == 0)) {
      problems.add(
          "no snapshot was taken in a window that should have one: make --window longer, or the"
              + " rate higher");
    }
    return problems;
  }

  void addTo(Json json) {
    json.put("windows", windows.stream().map(SnapshotWindow::json).toList())
        .put("p99MedianWithoutMicros", Latencies.median(values(false, 99)))
        .put("p99MedianWithMicros", Latencies.median(values(true, 99)));
  }
}
