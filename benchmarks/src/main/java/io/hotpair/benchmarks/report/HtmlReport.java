package io.hotpair.benchmarks.report;

import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.engine.report.ReportPage;
import java.util.List;

/** Renders results as a single HTML page with plots and tables. */
public final class HtmlReport {
  private static final String INTRODUCTION =
      "Lines are medians over the runs. Latency counts from the intended send time. Each section"
          + " shows one command, with its machine and settings.";

  private HtmlReport() {}

  /** Returns the page, with the results in the given order. */
  public static String of(List<BenchResult> results) {
    ReportPage page = new ReportPage("Hotpair benchmarks", INTRODUCTION);
    for (BenchResult result : results) {
      page.heading("./hotpair " + result.command());
      page.text(result.machine().line());
      Plots.of(result).forEach(page::plot);
      page.details("Results and settings", figures(result));
    }
    return page.html();
  }

  /** Returns all figures of a result, and each system's settings. */
  static String figures(BenchResult result) {
    StringBuilder figures = new StringBuilder(Markdown.of(result)).append('\n');
    result
        .settings()
        .forEach((system, own) -> figures.append(system).append(": ").append(own).append('\n'));
    return figures.toString();
  }
}
