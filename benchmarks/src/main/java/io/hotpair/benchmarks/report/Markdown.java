package io.hotpair.benchmarks.report;

import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.Ratio;
import io.hotpair.benchmarks.result.Spread;
import io.hotpair.benchmarks.result.Table;
import io.hotpair.engine.lab.harness.runqueue.RunQueueLatency;
import java.util.List;
import java.util.function.Function;

/** Renders a result as Markdown. */
public final class Markdown {
  private Markdown() {}

  /** Returns tables of the medians with their ranges, and of the ratios between systems. */
  public static String of(BenchResult result) {
    StringBuilder text = new StringBuilder();
    text.append("`./hotpair ").append(result.command()).append("`  \n");
    text.append(result.machine().line()).append("\n\n");
    text.append(medians(result));
    if (result.spreads().stream().anyMatch(s -> s.figure().startsWith(RunQueueLatency.NAME))) {
      text.append('\n').append(RunQueueLatency.MEANING).append("\n");
    }
    if (!result.ratios().isEmpty()) {
      text.append('\n').append(ratios(result, "medians", r -> Ratio.text(r.ratio())));
    }
    if (result.ratios().stream().anyMatch(ratio -> ratio.pairs() > 1)) {
      text.append('\n').append(ratios(result, "pairs of runs", Markdown::pairs));
    }
    if (result.ratios().stream().anyMatch(ratio -> ratio.interval().isPresent())) {
      text.append('\n')
          .append(ratios(result, "pairs, with its interval", r -> r.interval().orElse("")));
    }
    result.compilerWarnings().forEach(warning -> text.append('\n').append(warning).append('\n'));
    return text.toString();
  }

  private static Table medians(BenchResult result) {
    Table table = new Table("system", "load", "runs");
    for (Spread spread : result.spreads()) {
      List<String> row = List.of(spread.system(), spread.label());
      table.put(row, "runs", Integer.toString(spread.runs()));
      table.put(row, spread.figure(), cell(spread));
    }
    return table;
  }

  static String cell(Spread spread) {

    String median = Table.number(spread.median());
    return spread.runs() == 1
        ? median
        : median + " (" + Table.number(spread.least()) + " to " + Table.number(spread.most()) + ")";
  }

  static String pairs(Ratio ratio) {
    return ratio.verdict() + ": " + ratio.lower() + " lower, " + ratio.higher() + " higher";
  }

  private static Table ratios(BenchResult result, String what, Function<Ratio, String> cell) {
    Table table = new Table("ratio of " + what, "load");
    for (Ratio ratio : result.ratios()) {
      List<String> row = List.of(ratio.system() + " against " + ratio.other(), ratio.label());
      table.put(row, ratio.figure(), cell.apply(ratio));
    }
    return table;
  }
}
