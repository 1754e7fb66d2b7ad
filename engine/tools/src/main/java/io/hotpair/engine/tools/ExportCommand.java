package io.hotpair.engine.tools;

import io.hotpair.engine.internal.session.LinkSession;
import io.hotpair.engine.process.ServiceKind;
import io.hotpair.journal.JournalScan;
import io.hotpair.journal.RecordFlyweight;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Writes records to a file for other tools. */
@Command(
    name = "export",
    description = {
      "Writes the records of a journal to a file, as CSV (RFC 4180) or JSON lines; or its"
          + " operations alone, each behind its length, for 'drill --operations'."
    },
    mixinStandardHelpOptions = true)
final class ExportCommand implements Callable<Integer> {
  private static final String HEADER =
      "sequence,epoch,timestampNs,time,kind,session,clientSequence,length,payload";

  @Spec private CommandSpec spec;
  @Mixin private JournalDirectory directory;
  @Mixin private RecordFilter filter;
  @Mixin private ServiceOption service;

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      required = true,
      description = "${COMPLETION-CANDIDATES}")
  private Format format;

  @Option(names = "--out", paramLabel = "FILE", required = true, description = "file to write")
  private Path file;

  @Option(names = "--overwrite", description = "replace the file if it exists")
  private boolean isOverwriting;

  /** How records are written. */
  enum Format {
    CSV,
    JSONL,
    OPERATIONS
  }

  @Override
  public Integer call() {
    return Tool.run(spec, format == Format.OPERATIONS ? this::exportOperations : this::export);
  }

  private int export() throws IOException {
    long count;
    Path journal = filter.journalIn(directory.path());
    ServiceKind kind = checked(journal);
    PrintWriter err = spec.commandLine().getErr();
    try (JournalScan scan = filter.open(journal, err);
        PrintWriter out = open();
        Lines lines = new Lines(out);
        ProgressBar bar = ProgressBar.of(err, journal)) {
      if (format == Format.CSV) {
        lines.line().append(HEADER);
        lines.end();
      }
      RecordText text = new RecordText(kind);
      count = filter.forEach(scan, bar, err, record -> write(record, text, lines));
      lines.flush();
    } catch (OutputClosedException e) {
      throw new IOException("cannot write " + file + ": is the disk full?", e);
    }
    spec.commandLine().getOut().printf(Locale.ROOT, "%,d records in %s%n", count, file);
    return Tool.FINE;
  }

  private int exportOperations() throws IOException {
    long count;
    filter.takeOperationsOnly();
    checked(directory.path());
    PrintWriter err = spec.commandLine().getErr();
    try (JournalScan scan = filter.open(directory.path(), err);
        DataOutputStream out = new DataOutputStream(new BufferedOutputStream(create()));
        ProgressBar bar = ProgressBar.of(err, directory.path())) {
      count = filter.forEach(scan, bar, err, record -> writeOperation(record, out));
    }
    spec.commandLine().getOut().printf(Locale.ROOT, "%,d operations in %s%n", count, file);
    return Tool.FINE;
  }

  private ServiceKind checked(Path journal) {
    ServiceKind kind = service.choiceIn(journal);
    filter.check(spec.commandLine(), kind);
    return kind;
  }

  private static void writeOperation(RecordFlyweight record, DataOutputStream out)
      throws IOException {
    byte[] bytes =
        new byte[LinkSession.operationLength(record.sessionId(), record.payloadLength())];
    record.buffer().getBytes(record.payloadOffset(), bytes);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private PrintWriter open() throws IOException {
    return new PrintWriter(new OutputStreamWriter(create(), StandardCharsets.UTF_8));
  }

  private OutputStream create() throws IOException {
    OpenOption created =
        isOverwriting ? StandardOpenOption.TRUNCATE_EXISTING : StandardOpenOption.CREATE_NEW;
    OpenOption[] options =
        isOverwriting
            ? new OpenOption[] {StandardOpenOption.CREATE, created, StandardOpenOption.WRITE}
            : new OpenOption[] {created, StandardOpenOption.WRITE};
    try {
      return Files.newOutputStream(file, options);
    } catch (FileAlreadyExistsException e) {
      throw new IllegalArgumentException(
          file + " exists: give another name, or --overwrite to replace it", e);
    }
  }

  private void write(RecordFlyweight record, RecordText text, Lines lines) {
    if (format == Format.CSV) {
      csv(record, text, lines.line());
    } else {
      lines.line().append(text.json(record));
    }
    lines.end();
  }

  private static void csv(RecordFlyweight record, RecordText text, StringBuilder line) {
    line.append(record.sequence()).append(',').append(record.epoch()).append(',');
    line.append(record.timestampNs()).append(',').append(Moments.text(record.timestampNs()));
    line.append(',').append(record.kind()).append(',').append(record.sessionId()).append(',');
    line.append(record.clientSequence()).append(',').append(record.payloadLength()).append(',');
    if (record.payloadLength() > 0) {
      StringBuilder payload = new StringBuilder();
      text.appendPayload(record, payload);
      line.append('"').append(payload.toString().replace("\"", "\"\"")).append('"');
    }
  }
}
