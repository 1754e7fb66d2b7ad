package io.hotpair.engine.tools;

import io.hotpair.engine.process.ServiceKind;
import io.hotpair.engine.report.Json;
import io.hotpair.journal.JournalScan;
import io.hotpair.journal.RecordFlyweight;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints records. */
@Command(name = "dump", description = "Prints the records of a journal, their payloads decoded.")
final class DumpCommand extends Tool {
  @Mixin private JournalDirectory directory;
  @Mixin private RecordFilter filter;
  @Mixin private ServiceOption service;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "TEXT",
      description =
          "${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}); JSON is one object a line")
  private Format format;

  @Option(names = "--hex", description = "print the payloads' bytes as well")
  private boolean isHexShown;

  /** How records are printed. */
  enum Format {
    TEXT,
    JSON
  }

  @Override
  int run(Lines lines) throws IOException {
    Path journal = filter.journalIn(directory.path());
    ServiceKind kind = service.choiceIn(journal);
    filter.check(spec.commandLine(), kind);
    RecordText text = new RecordText(kind);
    try (JournalScan scan = filter.open(journal, err());
        ProgressBar bar = progressOf(journal)) {
      filter.forEach(scan, bar, err(), record -> print(record, text, lines));
    }
    return FINE;
  }

  private void print(RecordFlyweight record, RecordText text, Lines lines) {
    if (format == Format.JSON) {
      Json json = text.json(record);
      lines.print(isHexShown ? json.put("hex", RecordText.hex(record, 0)) : json);
    } else {
      text.appendText(record, lines.line());
      lines.print(
          isHexShown && record.payloadLength() > 0 ? " 0x" + RecordText.hex(record, 0) : "");
    }
  }
}
