package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.process.loading.FrameWriter;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.scan.JournalScan;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Writes records to a file for other tools. */
@Command(
    name = "export",
    description = {
      "Writes a journal's records to a file. The format is CSV (RFC 4180), JSON lines, or"
          + " length-prefixed operations for 'hotpair drill --operations'."
    })
final class ExportCommand extends RecordTool {
  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      required = true,
      description = "${COMPLETION-CANDIDATES}")
  private Format format;

  @Option(names = "--out", paramLabel = "FILE", required = true, description = "The file to write.")
  private Path file;

  @Option(names = "--overwrite", description = "Replace the file if it exists.")
  private boolean isOverwriting;

  @Option(
      names = "--senders",
      description = "With --format operations, keep each operation's session name and client key.")
  private boolean hasSenders;

  private long withoutSender;
  private long empty;

  enum Format {
    CSV,
    JSONL,
    OPERATIONS
  }

  @Override
  boolean isOfOperations() {
    return format == Format.OPERATIONS;
  }

  @Override
  int run(Lines lines) throws IOException {
    try (JournalScan scan = open();
        Senders senders = sendersOf(scan)) {
      long count =
          isOfOperations() ? exportOperations(scan, senders) : exportRecords(scan, senders);
      lines.format("%,d %s in %s", count, isOfOperations() ? "operations" : "records", file);
    }
    return FINE;
  }

  private long exportRecords(JournalScan scan, Senders senders) throws IOException {
    try (PrintWriter out = new PrintWriter(create(), false, StandardCharsets.UTF_8);
        Lines lines = new Lines(out)) {
      if (format == Format.CSV) {
        lines.print(RecordText.CSV_HEADER);
      }
      RecordText text = newText(senders);
      long count =
          forEach(
              scan,
              senders,
              record ->
                  lines.print(format == Format.CSV ? text.csv(record) : text.json(record, false)));
      lines.flush();
      return count;
    } catch (Lines.ClosedException e) {
      throw new IOException("cannot write " + file + ": is the disk full?", e);
    }
  }

  private long exportOperations(JournalScan scan, Senders senders) throws IOException {
    try (FrameWriter out = new FrameWriter(create())) {
      if (hasSenders) {
        // The file may be appended to one that ends with another sender.
        out.writeSender(io.hotpair.engine.service.Sender.ANONYMOUS);
      }
      long count = forEach(scan, senders, record -> writeOperation(record, senders.current(), out));
      if (withoutSender > 0) {
        err()
            .println(
                "note: "
                    + withoutSender
                    + " operations were exported as anonymous"
                    + (hasSenders
                        ? ", because their senders are unknown"
                        : ". Use --senders to keep their senders"));
      }
      if (empty > 0) {
        err().println("note: " + empty + " empty operations were left out");
      }
      return count - empty;
    }
  }

  private void writeOperation(RecordFlyweight record, Sender sender, FrameWriter out)
      throws IOException {
    int length = LinkSession.operationLength(record.sessionId(), record.payloadLength());
    if (length == 0) {
      empty++; // the tools take a length of 0 for a file of another format
      return;
    }
    boolean isKnown = sender.name() != null && sender.clientKey() != null;
    var kept = io.hotpair.engine.service.Sender.ANONYMOUS;
    if (hasSenders && isKnown) {
      kept = new io.hotpair.engine.service.Sender(sender.name(), sender.clientKey());
    } else if (hasSenders || (isKnown && !sender.equals(Sender.ANONYMOUS))) {
      withoutSender++;
    }
    out.write(kept, record.buffer(), record.payloadOffset(), length);
  }

  private OutputStream create() throws IOException {
    try {
      return isOverwriting
          ? Files.newOutputStream(file)
          : Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
    } catch (FileAlreadyExistsException e) {
      throw new IllegalArgumentException(
          file + " exists: give another name, or --overwrite to replace it", e);
    }
  }
}
