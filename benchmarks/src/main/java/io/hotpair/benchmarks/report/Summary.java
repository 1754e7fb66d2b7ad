package io.hotpair.benchmarks.report;

import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.HostsResult;
import io.hotpair.benchmarks.result.Ratio;
import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.result.Spread;
import io.hotpair.benchmarks.result.Table;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The main figures of a benchmark on several hosts, with a column for each system. */
@NullMarked
public final class Summary {
  private static final String HOTPAIR = "Hotpair";
  private static final String PEER = "Aeron Cluster";
  private static final double US_PER_MS = 1_000;

  /** The figures of each measurement. A title's %s is the load. */
  private static final Map<String, List<Row>> ROWS =
      Map.of(
          "latency",
          List.of(
              new Row("p50 µs", "Median latency at %s, µs", 1),
              new Row("p99 µs", "p99 latency at %s, µs", 1),
              new Row("p99.9 µs", "p99.9 latency at %s, µs", 1)),
          "saturation",
          List.of(new Row("answers/s", "Saturated rate, operations/s", 1)),
          "kill",
          failoverRows("killed"),
          "hang",
          failoverRows("hung"));

  private record Row(String figure, String title, double divisor) {}

  private Summary() {}

  private static List<Row> failoverRows(String state) {
    return List.of(
        new Row("gap µs", "Primary " + state + ": time without answers, ms", US_PER_MS),
        new Row(
            "given up by the client",
            "Primary " + state + ": operations that the client abandoned",
            1),
        new Row("never answered", "Primary " + state + ": other unanswered operations", 1),
        new Row("answered and lost", "Primary " + state + ": acknowledged operations lost", 1));
  }

  /** Returns each figure's median and range, and how the pairs of runs compare. */
  public static Table of(HostsResult result) {
    Table table = new Table("Measurement", HOTPAIR);
    result
        .parts()
        .forEach((part, results) -> add(table, ROWS.getOrDefault(part, List.of()), results));
    return table;
  }

  private static void add(Table table, List<Row> rows, BenchResult result) {
    for (String load : result.runs().stream().map(RunResult::label).distinct().toList()) {
      for (Row row : rows) {
        List<String> key = List.of(String.format(Locale.ROOT, row.title, load));
        for (Spread spread : result.spreads()) {
          if (spread.label().equals(load) && spread.figure().equals(row.figure)) {
            table.put(key, titleOf(spread.system()), Markdown.cell(scaled(spread, row.divisor)));
          }
        }
        for (Ratio ratio : result.ratios()) {
          if (ratio.label().equals(load)
              && ratio.figure().equals(row.figure)
              && ratio.ratio() > 0) {
            table.put(key, "Ratio", verdict(ratio));
          }
        }
      }
    }
  }

  static String titleOf(String system) {
    return system.startsWith("hotpair") ? HOTPAIR : PEER;
  }

  private static Spread scaled(Spread s, double divisor) {
    return new Spread(
        s.system(),
        s.label(),
        s.figure(),
        s.median() / divisor,
        s.least() / divisor,
        s.most() / divisor,
        s.runs());
  }

  private static String verdict(Ratio ratio) {
    String doubt = ratio.hasEnoughPairs() ? " (no difference)" : " (too few runs)";
    return Table.number(ratio.ratio()) + (ratio.pairsAgree() ? "" : doubt);
  }
}
