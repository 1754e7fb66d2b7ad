package io.hotpair.engine.tools;

import io.hotpair.journal.JournalScan;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Prints statistics of a journal. */
@Command(
    name = "stat",
    description =
        "Counts a journal's records: rates, sizes, gaps in time; by kind, epoch and session.",
    mixinStandardHelpOptions = true)
final class StatCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;
  @Mixin private JournalDirectory directory;

  @Option(names = "--json", description = "one JSON object")
  private boolean isJson;

  @Override
  public Integer call() {
    return Tool.run(spec, this::stat);
  }

  private int stat() {
    JournalStatistics statistics = new JournalStatistics();
    try (JournalScan scan = JournalScan.open(directory.path());
        Lines lines = new Lines(spec.commandLine().getOut())) {
      try (ProgressBar bar = ProgressBar.of(spec.commandLine().getErr(), directory.path())) {
        while (scan.next()) {
          statistics.add(scan.record());
          bar.onRecord(scan);
        }
      }
      StatisticsText text = new StatisticsText(statistics);
      long diskBytes = DiskUsage.realBytes(directory.path());
      if (isJson) {
        lines.print(text.json(scan.bytesRead(), diskBytes));
      } else if (statistics.all().records() == 0) {
        lines.line().append("no records");
        lines.end();
      } else {
        text.appendText(lines, scan.bytesRead(), diskBytes);
      }
      Path outputs = Records.outputsIn(directory.path());
      if (!isJson && Files.isDirectory(outputs)) {
        lines.line().append("outputs   are a journal of their own, in ").append(outputs);
        lines.end();
      }
    }
    return Tool.FINE;
  }
}
