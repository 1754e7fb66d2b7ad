package io.hotpair.benchmarks.page;

import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.Spread;
import java.util.Comparator;
import java.util.Optional;

/**
 * A row of a table, which shows one figure of a benchmark for each system.
 *
 * @param label the start of the load's label, or "" for any load
 * @param divisor converts the figure to the unit in the title
 * @param hasRatio whether a ratio between systems makes sense
 */
record Row(String title, String figure, String label, double divisor, boolean hasRatio) {
  private static final double US_PER_MS = 1_000;
  private static final double NS_PER_US = 1_000;

  static Row of(String title, String figure) {
    return new Row(title, figure, "", 1, true);
  }

  /** Returns a row that shows a figure in microseconds as milliseconds. */
  static Row millis(String title, String figure) {
    return new Row(title, figure, "", US_PER_MS, true);
  }

  /** Returns a row that shows a figure in nanoseconds as microseconds. */
  static Row micros(String title, String figure) {
    return new Row(title, figure, "", NS_PER_US, true);
  }

  static Row count(String title, String figure) {
    return new Row(title, figure, "", 1, false);
  }

  Row at(String newLabel) {
    return new Row(title, figure, newLabel, divisor, hasRatio);
  }

  /** Only for rates is a higher value better. */
  boolean isHigherBetter() {
    return figure.endsWith("/s");
  }

  /** Returns the name of Aeron Cluster's setup with the best median. */
  Optional<String> bestPeerIn(BenchResult result) {
    Comparator<Spread> order = Comparator.comparingDouble(Spread::median);
    return result.settings().keySet().stream()
        .filter(system -> system.startsWith(Tables.PEER))
        .flatMap(system -> in(result, system).stream())
        .min(isHigherBetter() ? order.reversed() : order)
        .map(Spread::system);
  }

  /** Returns a system's values in this row's unit, if they were measured. */
  Optional<Spread> in(BenchResult result, String system) {
    return result.spreads().stream()
        .filter(it -> it.system().equals(system) && it.figure().equals(figure))
        .filter(it -> it.label().startsWith(label) && !Double.isNaN(it.median()))
        .findFirst()
        .map(it ->
            new Spread(
                system,
                it.label(),
                figure,
                it.median() / divisor,
                it.least() / divisor,
                it.most() / divisor,
                it.runs()));
  }
}
