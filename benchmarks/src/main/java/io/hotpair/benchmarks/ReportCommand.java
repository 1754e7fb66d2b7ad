package io.hotpair.benchmarks;

import io.hotpair.benchmarks.report.HtmlReport;
import io.hotpair.benchmarks.report.Markdown;
import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.engine.command.BuildVersion;
import io.hotpair.engine.process.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Converts JSON results to an HTML page and Markdown tables. */
@Command(
    name = "report",
    description =
        "Turns JSON results into a self-contained HTML page with plots, and into Markdown tables.",
    mixinStandardHelpOptions = true,
    versionProvider = BuildVersion.class)
final class ReportCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Parameters(arity = "1..*", paramLabel = "JSON", description = "Files that --json wrote.")
  private List<Path> files;

  @Option(
      names = "--html",
      paramLabel = "FILE",
      description = "The HTML file. Default: ${DEFAULT-VALUE}.",
      defaultValue = "hotpair-bench.html")
  private Path html;

  @Option(names = "--markdown", paramLabel = "FILE", description = "The Markdown file.")
  private Path markdown;

  @Override
  public Integer call() {

    List<BenchResult> results = files.stream().map(BenchResult::read).toList();
    StringBuilder tables = new StringBuilder();
    results.forEach(result -> tables.append(Markdown.of(result)).append('\n'));
    write(html, HtmlReport.of(results));
    if (markdown != null) {
      write(markdown, tables.toString());
    }
    spec.commandLine().getOut().println(html.toAbsolutePath());
    return 0;
  }

  private static void write(Path file, String text) {
    try {
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new CommandException("cannot write " + file + ": " + e.getMessage(), e);
    }
  }
}
