package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.report.Json;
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
    try (JournalScan scan = open()) {
      RecordText text = newText();
      forEach(scan, record -> lines.print(line(record, text)));
    }
    return FINE;
  }

  private String line(RecordFlyweight record, RecordText text) {
    if (format == Format.JSON) {
      Json json = text.json(record);
      return (isHexShown ? json.put("hex", RecordText.hex(record, 0)) : json).toString();
    }
    boolean hasHex = isHexShown && record.payloadLength() > 0;
    return text.line(record) + (hasHex ? " 0x" + RecordText.hex(record, 0) : "");
  }
}
