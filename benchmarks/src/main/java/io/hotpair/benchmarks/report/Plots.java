package io.hotpair.benchmarks.report;

import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.result.Spread;
import io.hotpair.engine.harness.load.Latencies;
import io.hotpair.engine.harness.runqueue.RunQueueLatency;
import io.hotpair.engine.report.Plot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;

/** Which plots suit a result, as options of ECharts. */
final class Plots {
  private static final double WHOLE = 100.0;
  private static final int MOST_POINTS = 6_000;
  private static final Set<String> BARS =
      Set.of("p50 µs", "p99 µs", "highest sustained/s", "gap µs", "all CPU ms/100k");

  /** Systems differ in what comes before it. */
  private static final String LAST_STEP = "first answer µs";

  private static final Set<String> NO_STEPS =
      Set.of("gap µs", "all after detection µs", RunQueueLatency.NAME + " max µs");

  private Plots() {}

  static List<Map<String, Object>> of(BenchResult result) {
    List<Map<String, Object>> plots = new ArrayList<>();
    for (String label : labels(result)) {
      List<RunResult> runs = result.runs().stream().filter(r -> r.label().equals(label)).toList();
      addIfFull(plots, curves(label, runs));
      addIfFull(plots, gaps(label, runs));
      addIfFull(plots, aroundFirstBlow(label, runs));
      addIfFull(plots, overTime(label, runs));
    }
    addIfFull(plots, steps(result));
    addIfFull(plots, stages(result));
    for (String figure : BARS.stream().sorted().toList()) {
      addIfFull(plots, bars(result, figure));
    }
    return plots;
  }

  private static void addIfFull(List<Map<String, Object>> plots, Plot plot) {
    if (plot.hasSeries()) {
      plots.add(plot.option());
    }
  }

  private static Collection<String> labels(BenchResult result) {
    Set<String> labels = new LinkedHashSet<>();
    result.runs().forEach(run -> labels.add(run.label()));
    return labels;
  }

  /** Draws a line for each system, by its runs. */
  private static Plot withLines(
      Plot plot, List<RunResult> runs, Function<List<RunResult>, List<double[]>> points) {
    Map<String, List<RunResult>> systems = new LinkedHashMap<>();
    runs.forEach(run -> systems.computeIfAbsent(run.system(), s -> new ArrayList<>()).add(run));
    systems.forEach((system, own) -> plot.line(system, points.apply(own)));
    return plot;
  }

  /** Percentiles on an axis on which each further nine takes the same room. */
  private static Plot curves(String label, List<RunResult> runs) {
    Plot plot =
        Plot.of("Latency by percentile: " + label)
            .logAxis("xAxis", "1 / (1 - percentile): 10 is p90, 100 is p99, 1000 is p99.9")
            .logAxis("yAxis", "µs");
    return withLines(plot, runs, Plots::medianCurve);
  }

  static List<double[]> medianCurve(List<RunResult> runs) {
    Map<Double, List<Double>> byPercentile = new TreeMap<>();
    for (RunResult run : runs) {
      for (double[] point : run.curve()) {
        byPercentile.computeIfAbsent(point[0], p -> new ArrayList<>()).add(point[1]);
      }
    }
    List<double[]> curve = new ArrayList<>();
    byPercentile.forEach(
        (percentile, values) -> {
          if (percentile < WHOLE) {
            curve.add(new double[] {WHOLE / (WHOLE - percentile), Latencies.median(values)});
          }
        });
    return curve;
  }

  private static Plot gaps(String label, List<RunResult> runs) {
    Plot plot =
        Plot.of("Gap between answers, sorted: " + label)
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

  private static Plot aroundFirstBlow(String label, List<RunResult> runs) {
    Plot plot =
        Plot.of("What operations waited, by when they were sent, first run: " + label)
            .valueAxis("xAxis", "s since the first blow")
            .valueAxis("yAxis", "ms");
    return withLines(
        plot,
        runs.stream().filter(run -> run.figures().containsKey("first blow at s")).toList(),
        own -> TimeLine.around(own.get(0).figures().get("first blow at s"), own.get(0).series()));
  }

  private static Plot overTime(String label, List<RunResult> runs) {
    Plot plot =
        Plot.of("Greatest latency over time, first run: " + label)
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
    return stacked("Where the failover's time goes, medians, in µs", steps);
  }

  private static Plot stages(BenchResult result) {
    List<Spread> stages =
        result.spreads().stream()
            .filter(s -> s.figure().startsWith("stage ") && !s.figure().contains("p99"))
            .toList();
    return stacked("Where an operation's time goes, medians, in µs", stages);
  }

  private static boolean isGapOf(Spread gap, Spread step) {
    return gap.figure().equals("gap µs")
        && gap.system().equals(step.system())
        && gap.label().equals(step.label());
  }

  private static Plot stacked(String title, List<Spread> steps) {
    Set<String> bars = new LinkedHashSet<>();
    Set<String> names = new LinkedHashSet<>();
    for (Spread step : steps) {
      bars.add(step.system() + ", " + step.label());
      names.add(step.figure());
    }
    Plot plot = Plot.of(title).categories("yAxis", bars).valueAxis("xAxis", "µs");
    for (String name : names) {
      List<Object> values = new ArrayList<>();
      for (String bar : bars) {
        values.add(
            steps.stream()
                .filter(s -> (s.system() + ", " + s.label()).equals(bar))
                .filter(s -> s.figure().equals(name))
                .<Object>map(Spread::median)
                .findFirst()
                .orElse(0));
      }
      plot.bar(name, values, true);
    }
    return plot;
  }

  private static Plot bars(BenchResult result, String figure) {
    List<Spread> own = result.spreads().stream().filter(s -> s.figure().equals(figure)).toList();
    Set<String> labels = new LinkedHashSet<>();
    Set<String> systems = new LinkedHashSet<>();
    for (Spread spread : own) {
      labels.add(spread.label());
      systems.add(spread.system());
    }
    Plot plot =
        Plot.of("Median of " + figure).categories("xAxis", labels).valueAxis("yAxis", figure);
    for (String system : systems) {
      List<Object> values = new ArrayList<>();
      for (String label : labels) {
        double median = result.median(system, label, figure);
        values.add(Double.isNaN(median) ? "-" : (Object) median);
      }
      plot.bar(system, values, false);
    }
    return plot;
  }
}
