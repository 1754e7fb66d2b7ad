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
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The main figures of a benchmark on several hosts, with a column for each system. */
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
            "Primary " + state + ": operations that our client did not resend",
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

  /** Returns one sentence each on latency, the saturated rate and failover, if it was measured. */
  public static List<String> conclusion(HostsResult result) {
    String kill = finding(result, "kill", "gap µs", "ms", US_PER_MS);
    String hang = finding(result, "hang", "gap µs", "ms", US_PER_MS);
    String pauses =
        Stream.of(
                sentence("when its primary is killed is ", kill, ""),
                sentence("when its primary hangs is ", hang, ""))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining("; its pause "));
    BenchResult latency = result.parts().get("latency");
    String load = latency == null || latency.runs().isEmpty() ? "" : latency.runs().get(0).label();
    return Stream.of(
            sentence(
                "At " + load + ", Hotpair's median latency is ",
                finding(result, "latency", "p50 µs", "µs", 1),
                "."),
            sentence(
                "Hotpair's saturated rate is ",
                finding(result, "saturation", "answers/s", "operations/s", 1),
                "."),
            sentence("Hotpair's pause ", pauses, "."))
        .filter(sentence -> !sentence.isEmpty())
        .toList();
  }

  private static String sentence(String start, String finding, String end) {
    return finding.isEmpty() ? "" : start + finding + end;
  }

  /** Describes a figure under the first load, or returns an empty string if it is missing. */
  private static String finding(
      HostsResult result, String part, String figure, String unit, double divisor) {
    BenchResult results = result.parts().get(part);
    List<Spread> spreads =
        results == null
            ? List.of()
            : results.spreads().stream().filter(it -> it.figure().equals(figure)).toList();
    Spread own =
        spreads.stream()
            .filter(it -> titleOf(it.system()).equals(HOTPAIR))
            .findFirst()
            .orElse(null);
    if (results == null || own == null) {
      return "";
    }
    StringBuilder text = new StringBuilder(Table.number(own.median() / divisor) + " " + unit);
    for (Ratio ratio : results.ratios()) {
      for (Spread peer : spreads) {
        if (ratio.figure().equals(figure)
            && ratio.label().equals(own.label())
            && peer.label().equals(own.label())
            && peer.system().equals(ratio.other())) {
          text.append(
              ", against "
                  + Table.number(peer.median() / divisor)
                  + " for "
                  + PEER
                  + ": "
                  + ratio.verdict());
        }
      }
    }
    return text.toString();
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
            table.put(key, "Hotpair's value is", ratio.verdict());
          }
        }
      }
    }
  }

  public static String titleOf(String system) {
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
}
