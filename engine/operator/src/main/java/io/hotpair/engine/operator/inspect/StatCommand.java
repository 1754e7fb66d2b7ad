package io.hotpair.engine.operator.inspect;

import io.hotpair.journal.scan.JournalScan;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints statistics of a journal. */
@Command(
    name = "stat",
    description =
        "Prints statistics of a journal. Shows rates, sizes and time gaps, by kind, epoch and"
            + " session.")
final class StatCommand extends Tool.OfNode {

  @Option(names = "--json", description = "Print one JSON object.")
  private boolean isJson;

  @Override
  int run(Lines lines) {
    JournalStatistics statistics = new JournalStatistics();
    long dataBytes;
    try (JournalScan scan = JournalScan.open(directory);
        ProgressBar bar = progressOf(directory)) {
      while (scan.next()) {
        statistics.add(scan.record());
        bar.onRecord(scan);
      }
      dataBytes = scan.bytesRead();
    }
    long diskBytes = DiskUsage.realBytes(directory);
    if (isJson) {
      lines.print(statistics.json(dataBytes, diskBytes));
      return FINE;
    }
    statistics.print(lines, dataBytes, diskBytes);
    Path outputs = Records.outputsIn(directory);
    if (Files.isDirectory(outputs)) {
      lines.print("outputs   are in a separate journal, in " + outputs);
    }
    return FINE;
  }
}
