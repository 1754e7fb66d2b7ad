package io.hotpair.benchmarks.report;

import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.result.Spread;
import io.hotpair.engine.lab.harness.load.Latencies;
import io.hotpair.engine.lab.harness.runqueue.RunQueueLatency;
import io.hotpair.engine.report.Plot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Creates the plots for a result. Plots that do not apply to the result remain empty. */
final class Plots {
  private static final double WHOLE = 100.0;
  private static final List<Double> PERCENTILES = List.of(50.0, 90.0, 99.0, 99.9, 99.99, WHOLE);
  private static final int MOST_POINTS = 6_000;
  private static final List<String> BARS =
      List.of("all CPU ms/100k", "gap µs", "highest sustained/s", "p50 µs", "p99 µs");

  /** The step that is sorted last. The earlier steps differ between systems. */
  private static final String LAST_STEP = "first answer µs";

  private static final Set<String> NO_STEPS =
      Set.of("gap µs", "all after detection µs", RunQueueLatency.NAME + " max µs");

  private Plots() {}

  static List<Plot> of(BenchResult result) {
    List<Plot> plots = new ArrayList<>();
    byLoad(result)
        .forEach((label, runs) -> {
          plots.add(curves(label, runs));
          plots.add(gaps(label, runs));
          plots.add(aroundFirstFault(label, runs));
          plots.add(overTime(label, runs));
        });
    plots.add(steps(result));
    plots.add(stages(result));
    for (String figure : BARS) {
      plots.add(bars(result, figure));
    }
    return plots;
  }

  /** Plots latency at the usual percentiles, for each load. */
  static List<Plot> percentiles(BenchResult result) {
    List<Plot> plots = new ArrayList<>();
    byLoad(result)
        .forEach((label, runs) -> {
          Plot plot =
              new Plot("Latency by percentile: " + label)
                  .categories("xAxis", PERCENTILES.stream().map(Plots::nameOf).toList())
                  .logAxis("yAxis", "µs");
          plots.add(withLines(plot, runs, Summary::titleOf, Plots::atPercentiles));
        });
    return plots;
  }

  private static String nameOf(double percentile) {
    return percentile < WHOLE ? ("p" + percentile).replace(".0", "") : "max";
  }

  private static List<double[]> atPercentiles(List<RunResult> runs) {
    Map<Double, List<Double>> values = byPercentile(runs);
    return IntStream.range(0, PERCENTILES.size())
        .filter(i -> values.containsKey(PERCENTILES.get(i)))
        .mapToObj(i -> new double[] {i, Latencies.median(values.get(PERCENTILES.get(i)))})
        .toList();
  }

  /**
   * Plots latency around each system's first failover, on a scale that shows short and long ones.
   */
  static Plot timeline(BenchResult result) {
    Plot plot =
        new Plot("Latency during the first failover")
            .valueAxis("xAxis", "s since the last answer before the failover")
            .logAxis("yAxis", "ms");
    List<RunResult> runs =
        result.runs().stream().filter(run -> run.figures().containsKey("first blow at s")).toList();
    return withLines(plot, runs, Summary::titleOf, own -> aroundFirstFault(own.get(0)));
  }

  private static Map<String, List<RunResult>> byLoad(BenchResult result) {
    return result.runs().stream()
        .collect(Collectors.groupingBy(RunResult::label, LinkedHashMap::new, Collectors.toList()));
  }

  /** Adds one line per system, computed from that system's runs. */
  private static Plot withLines(
      Plot plot, List<RunResult> runs, Function<List<RunResult>, List<double[]>> points) {
    return withLines(plot, runs, UnaryOperator.identity(), points);
  }

  private static Plot withLines(
      Plot plot,
      List<RunResult> runs,
      UnaryOperator<String> titles,
      Function<List<RunResult>, List<double[]>> points) {
    Map<String, List<RunResult>> systems = new LinkedHashMap<>();
    runs.forEach(run -> systems.computeIfAbsent(run.system(), s -> new ArrayList<>()).add(run));
    systems.forEach((system, own) -> plot.line(titles.apply(system), points.apply(own)));
    return plot;
  }

  /** Plots latency by percentile, with p90, p99, p99.9 and so on equally spaced. */
  private static Plot curves(String label, List<RunResult> runs) {
    Plot plot =
        new Plot("Latency by percentile: " + label)
            .logAxis("xAxis", "1 / (1 - percentile): 10 is p90, 100 is p99, 1000 is p99.9")
            .logAxis("yAxis", "µs");
    return withLines(plot, runs, Plots::medianCurve);
  }

  private static Map<Double, List<Double>> byPercentile(List<RunResult> runs) {
    Map<Double, List<Double>> byPercentile = new TreeMap<>();
    for (RunResult run : runs) {
      for (double[] point : run.curve()) {
        byPercentile.computeIfAbsent(point[0], p -> new ArrayList<>()).add(point[1]);
      }
    }
    return byPercentile;
  }

  static List<double[]> medianCurve(List<RunResult> runs) {
    List<double[]> curve = new ArrayList<>();
    byPercentile(runs)
        .forEach((percentile, values) -> {
          if (percentile < WHOLE) {
            curve.add(new double[] {WHOLE / (WHOLE - percentile), Latencies.median(values)});
          }
        });
    return curve;
  }

  private static Plot gaps(String label, List<RunResult> runs) {
    Plot plot =
        new Plot("Gap between answers, sorted: " + label)
            .valueAxis("xAxis", "% of the kills")
            .logAxis("yAxis", "ms");
    return withLines(plot, runs, Plots::sortedGaps);
  }

  private static List<double[]> sortedGaps(List<RunResult> runs) {
    List<Double> gaps =
        runs.stream().map(run -> run.figures().get("gap µs")).filter(Objects::nonNull).toList();
    List<double[]> points = new ArrayList<>();
    for (double gap : gaps.stream().sorted().toList()) {
      points.add(new double[] {WHOLE * (points.size() + 1) / gaps.size(), gap / 1000});
    }
    return points;
  }

  private static Plot aroundFirstFault(String label, List<RunResult> runs) {
    Plot plot =
        new Plot("Latency by send time, first run: " + label)
            .valueAxis("xAxis", "s since the first fault")
            .valueAxis("yAxis", "ms");
    return withLines(
        plot,
        runs.stream().filter(run -> run.figures().containsKey("first blow at s")).toList(),
        own -> aroundFirstFault(own.get(0)));
  }

  /** Extends the plot for a long gap, which would otherwise be cut off. */
  private static List<double[]> aroundFirstFault(RunResult run) {
    double gapSeconds = run.figures().getOrDefault("gap p100 µs", 0.0) / 1e6;
    return TimeLine.around(run.figures().get("first blow at s"), gapSeconds, run.series());
  }

  private static Plot overTime(String label, List<RunResult> runs) {
    Plot plot =
        new Plot("Maximum latency over time, first run: " + label)
            .valueAxis("xAxis", "s")
            .logAxis("yAxis", "µs")
            .zoom();
    return withLines(plot, runs, own -> TimeLine.of(own.get(0).series(), MOST_POINTS));
  }

  private static Plot steps(BenchResult result) {
    List<Spread> steps =
        result.spreads().stream()
            .filter(s -> result.spreads().stream().anyMatch(g -> isGapOf(g, s)))
            .filter(s -> s.figure().endsWith(" µs") && !NO_STEPS.contains(s.figure()))
            .sorted(Comparator.comparing(s -> s.figure().equals(LAST_STEP)))
            .toList();
    return stacked("Median time per failover step, in µs", steps);
  }

  private static Plot stages(BenchResult result) {
    List<Spread> stages =
        result.spreads().stream()
            .filter(s -> s.figure().startsWith("stage ") && !s.figure().contains("p99"))
            .toList();
    return stacked("Median time per stage, in µs", stages);
  }

  private static boolean isGapOf(Spread gap, Spread step) {
    return gap.figure().equals("gap µs")
        && gap.system().equals(step.system())
        && gap.label().equals(step.label());
  }

  private static Plot stacked(String title, List<Spread> steps) {
    Function<Spread, String> bar = step -> step.system() + ", " + step.label();
    Plot plot = new Plot(title).categories("yAxis", distinct(steps, bar)).valueAxis("xAxis", "µs");
    for (String name : distinct(steps, Spread::figure)) {
      plot.bar(name, medians(steps, bar, step -> step.figure().equals(name), 0), true);
    }
    return plot;
  }

  private static Plot bars(BenchResult result, String figure) {
    List<Spread> own = result.spreads().stream().filter(s -> s.figure().equals(figure)).toList();
    Plot plot = new Plot("Median of " + figure);
    plot.categories("xAxis", distinct(own, Spread::label)).valueAxis("yAxis", figure);
    for (String system : distinct(own, Spread::system)) {
      plot.bar(system, medians(own, Spread::label, s -> s.system().equals(system), "-"), false);
    }
    return plot;
  }

  private static List<String> distinct(List<Spread> spreads, Function<Spread, String> name) {
    return spreads.stream().map(name).distinct().toList();
  }

  /**
   * Returns the median of the selected spread for each category, or {@code none} for a category
   * without such a spread.
   */
  private static List<Object> medians(
      List<Spread> spreads,
      Function<Spread, String> category,
      Predicate<Spread> isMeant,
      Object none) {
    Map<String, Object> medians = new LinkedHashMap<>();
    spreads.forEach(spread -> medians.put(category.apply(spread), none));
    spreads.stream().filter(isMeant).forEach(s -> medians.put(category.apply(s), s.median()));
    return List.copyOf(medians.values());
  }
}
