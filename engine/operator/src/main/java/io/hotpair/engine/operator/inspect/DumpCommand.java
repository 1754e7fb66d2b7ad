package io.hotpair.engine.operator.inspect;

import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.scan.JournalScan;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints a journal's records. */
@Command(name = "dump", description = "Prints a journal's records with decoded payloads.")
final class DumpCommand extends RecordTool {

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "TEXT",
      description =
          "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}). JSON is one object per line.")
  private Format format;

  @Option(names = "--hex", description = "Also print the payloads in hex.")
  private boolean isHexShown;

  enum Format {
    TEXT,
    JSON
  }

  @Override
  int run(Lines lines) throws IOException {
    try (JournalScan scan = open();
        Senders senders = sendersOf(scan)) {
      RecordText text = newText(senders);
      forEach(scan, senders, record -> lines.print(line(record, text)));
    }
    return FINE;
  }

  private String line(RecordFlyweight record, RecordText text) {
    return format == Format.JSON
        ? text.json(record, isHexShown).toString()
        : text.line(record, isHexShown);
  }
}
