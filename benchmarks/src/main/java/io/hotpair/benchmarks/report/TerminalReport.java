package io.hotpair.benchmarks.report;

import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.Ratio;
import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.result.Spread;
import io.hotpair.benchmarks.result.Table;
import io.hotpair.benchmarks.result.Terminal;
import io.hotpair.engine.lab.harness.runqueue.RunQueueLatency;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Renders a result for a terminal. Each load gets a table with one row per measurement and one
 * column per system.
 */
public final class TerminalReport {
  private TerminalReport() {}

  /** Returns the report. No line is wider than {@link Terminal#WIDTH}. */
  public static String of(BenchResult result) {
    StringBuilder text = new StringBuilder("./hotpair " + result.command() + "\n");
    text.append("Values are medians over the runs, with the range in parentheses.\n");
    tablesByLoad(result)
        .forEach((load, table) ->
            text.append("\nLoad: ")
                .append(load)
                .append('\n')
                .append(table.toString(Terminal.WIDTH)));
    if (result.spreads().stream().anyMatch(s -> s.figure().startsWith(RunQueueLatency.NAME))) {
      text.append('\n').append(RunQueueLatency.MEANING);
    }
    result.compilerWarnings().forEach(warning -> text.append('\n').append(warning).append('\n'));
    result.cacheWarnings().forEach(warning -> text.append('\n').append(warning).append('\n'));
    return text.toString().lines().map(Terminal::wrap).collect(Collectors.joining("\n", "", "\n"));
  }

  private static String cell(Spread spread, BenchResult result) {
    if (!spread.figure().equals(RunResult.SNAPSHOT_RAN)) {
      return Markdown.cell(spread);
    }
    long count =
        result.runs().stream()
            .filter(run -> run.system().equals(spread.system()))
            .filter(run -> run.label().equals(spread.label()))
            .filter(run -> run.figures().getOrDefault(spread.figure(), 0.0) > 0)
            .count();
    return "in " + count + " of " + spread.runs() + " runs";
  }

  private static Map<String, Table> tablesByLoad(BenchResult result) {
    Map<String, Table> tables = new LinkedHashMap<>();
    for (Spread spread : result.spreads()) {
      Table table = tables.computeIfAbsent(spread.label(), load -> new Table("measurement"));
      table.put(List.of("runs"), spread.system(), Integer.toString(spread.runs()));
      table.put(List.of(spread.figure()), spread.system(), cell(spread, result));
    }
    for (Ratio ratio : result.ratios()) {
      Table table = tables.get(ratio.label());
      List<String> row = List.of(ratio.figure());
      String systems = ratio.system() + " against " + ratio.other();
      table.put(row, systems, Ratio.text(ratio.ratio()));
      if (ratio.pairs() > 1) {
        table.put(row, systems + ", pair by pair", Markdown.pairs(ratio));
      }
      ratio
          .interval()
          .ifPresent(text -> table.put(row, systems + ", ratio within the pairs", text));
    }
    return tables;
  }
}
