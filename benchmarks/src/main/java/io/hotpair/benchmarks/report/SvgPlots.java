package io.hotpair.benchmarks.report;

import io.hotpair.benchmarks.report.SvgChart.Tick;
import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.RunResult;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Plots a result as SVG images, with a line for each system. A plot is absent if it has no data.
 *
 * @param titles returns the title of a system's line
 */
public record SvgPlots(BenchResult result, UnaryOperator<String> titles) {
  private static final double US_PER_MS = 1_000;
  private static final int MOST_POINTS = 500;
  private static final int MOST_TICKS = 10;
  private static final String FIRST_FAULT = "first blow at s";
  private static final List<Tick> PERCENTILES =
      List.of(
          new Tick(0, "p0"),
          new Tick(StrictMath.log10(2), "p50"),
          new Tick(1, "p90"),
          new Tick(2, "p99"),
          new Tick(3, "p99.9"));

  /** A plot, with a title that describes it. */
  public record Image(String title, String svg) {}

  /** Plots the median latency over all runs by percentile. */
  public Optional<Image> percentiles() {
    double end = PERCENTILES.get(PERCENTILES.size() - 1).x() + 1e-6;
    Map<String, List<double[]>> lines =
        lines(
            run -> true,
            runs ->
                Plots.medianCurve(runs).stream()
                    .map(point -> new double[] {StrictMath.log10(point[0]), point[1] / US_PER_MS})
                    .filter(point -> point[0] <= end)
                    .toList());
    return image("Latency by percentile", "percentile", PERCENTILES, lines);
  }

  /**
   * Plots the highest latencies during the first run whose label starts as given.
   *
   * @param start describes the time 0
   */
  public Optional<Image> overTime(String label, String start) {
    Map<String, List<double[]>> lines =
        lines(
            run -> run.label().startsWith(label),
            runs ->
                TimeLine.of(runs.get(0).series(), MOST_POINTS).stream()
                    .map(point -> new double[] {point[0], point[1] / US_PER_MS})
                    .toList());
    return image("Highest latency by send time", "seconds since " + start, seconds(lines), lines);
  }

  /** Plots the highest latencies around the first fault. */
  public Optional<Image> aroundFirstFault() {
    Map<String, List<double[]>> lines =
        lines(
            run -> run.figures().containsKey(FIRST_FAULT),
            runs -> TimeLine.around(runs.get(0).figures().get(FIRST_FAULT), runs.get(0).series()));
    return image(
        "Highest latency by send time, around the first fault",
        "seconds since the fault",
        seconds(lines),
        lines);
  }

  private Map<String, List<double[]>> lines(
      Predicate<RunResult> isShown, Function<List<RunResult>, List<double[]>> points) {
    Map<String, List<double[]>> lines = new LinkedHashMap<>();
    result.runs().stream()
        .filter(isShown)
        .collect(Collectors.groupingBy(RunResult::system, LinkedHashMap::new, Collectors.toList()))
        .forEach((system, runs) ->
            lines.put(
                titles.apply(system),
                points.apply(runs).stream().filter(point -> point[1] > 0).toList()));
    lines.values().removeIf(List::isEmpty);
    return lines;
  }

  /** Returns evenly spaced ticks that enclose 0 and all points. */
  private static List<Tick> seconds(Map<String, List<double[]>> lines) {
    List<Double> times = lines.values().stream().flatMap(List::stream).map(p -> p[0]).toList();
    double least = times.stream().reduce(0.0, Math::min);
    double most = times.stream().reduce(0.0, Math::max);
    double step = 0.25;
    while ((most - least) / step > MOST_TICKS) {
      step *= 2;
    }
    long last = Math.max(1, (long) Math.ceil(most / step));
    List<Tick> ticks = new ArrayList<>();
    for (long i = (long) Math.floor(least / step); i <= last; i++) {
      ticks.add(new Tick(i * step, String.format(Locale.ROOT, "%.2f", i * step)));
    }
    return ticks;
  }

  private static Optional<Image> image(
      String title, String xTitle, List<Tick> ticks, Map<String, List<double[]>> lines) {
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of(new Image(title, SvgChart.of(title, xTitle, "ms", ticks, lines)));
  }
}
