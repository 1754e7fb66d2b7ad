package io.hotpair.engine.operator.inspect;

import static java.util.stream.Collectors.joining;

import io.hotpair.engine.internal.text.ServiceCodec;
import io.hotpair.engine.operator.inspect.AuditRow.Column;
import io.hotpair.engine.process.loading.HexCodec;
import io.hotpair.engine.replay.ReplayOutput;
import io.hotpair.engine.replay.ReplaySession;
import io.hotpair.engine.service.Operation;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.agrona.DirectBuffer;

/** Prints an audit's messages, warnings and verdict, all as rows, so that a file has them all. */
final class AuditTrail {
  private final ServiceCodec codec;
  private final AuditRow.Format format;
  private final Lines lines;
  private final Map<Kind, Long> counts = new EnumMap<>(Kind.class);
  private final List<String> warnings = new ArrayList<>();

  /** The current record's outputs. The service publishes them before it returns its answer. */
  private final List<AuditRow> outputs = new ArrayList<>();

  private Verdict verdict = Verdict.COMPLETE;

  enum Kind {
    LOGIN,
    LOGIN_REFUSED,
    CLOSE,
    OPERATION,
    ANSWER,
    OUTPUT,
    REPEAT,
    IGNORED,
    SKIPPED
  }

  /** From best to worst. */
  enum Verdict {
    COMPLETE(0),
    UNCONFIRMED(3),
    INCOMPLETE(1);

    final int exitCode;

    Verdict(int exitCode) {
      this.exitCode = exitCode;
    }
  }

  AuditTrail(ServiceCodec codec, AuditRow.Format format, Lines lines) {
    this.codec = codec;
    this.format = format;
    this.lines = lines;
  }

  void begin() {
    if (format == AuditRow.Format.CSV) {
      lines.print(AuditRow.CSV_HEADER);
    }
  }

  void session(ReplaySession change) {
    Kind kind = Kind.valueOf(change.kind().name());
    counts.merge(kind, 1L, Long::sum);
    AuditRow row =
        new AuditRow(kind.name())
            .at(change.sequence(), change.timestampNs())
            .with(Column.SESSION, Long.toString(change.sessionId()))
            .with(Column.SESSION_NAME, change.name())
            .with(Column.CLIENT_KEY, change.clientKey());
    print(withNote(row, change.reason()));
  }

  private static AuditRow withNote(AuditRow row, String note) {
    return note.isEmpty() ? row : row.with(Column.NOTE, note);
  }

  void operation(Kind kind, Operation operation, Sender sender, String note) {
    StringBuilder json = new StringBuilder();
    codec.describeOperation(operation.buffer(), operation.offset(), operation.length(), json);
    String hex = HexCodec.hex(operation.buffer(), operation.offset(), operation.length());
    printInSession(withNote(message(kind, json, hex), note), operation, sender);
  }

  void answer(Operation operation, Sender sender, DirectBuffer answer, int length) {
    StringBuilder json = new StringBuilder();
    codec.describeAnswer(answer, 0, length, json);
    printInSession(message(Kind.ANSWER, json, HexCodec.hex(answer, 0, length)), operation, sender);
  }

  void output(ReplayOutput output) {
    DirectBuffer bytes = output.bytes();
    StringBuilder json = new StringBuilder();
    codec.describeOutput(bytes, 0, bytes.capacity(), json);
    AuditRow row = message(Kind.OUTPUT, json, HexCodec.hex(bytes, 0, bytes.capacity()));
    row.at(output.sequence(), output.timestampNs()).with(Column.NUMBER, output.number());
    outputs.add(
        output.owner() == ReplayOutput.NO_OWNER
            ? row.with(Column.STREAM, output.stream())
            : row.with(Column.OWNER, output.owner()));
  }

  void endRecord() {
    outputs.forEach(this::print);
    outputs.clear();
  }

  void warn(Verdict consequence, String warning) {
    if (consequence.compareTo(verdict) > 0) {
      verdict = consequence;
    }
    warnings.add(warning);
    print(new AuditRow("WARNING").with(Column.NOTE, warning));
  }

  void end(String scope) {
    String found =
        counts.entrySet().stream()
            .map(it -> it.getKey().name().toLowerCase(Locale.ROOT) + " " + it.getValue())
            .collect(joining(", "));
    String note = scope + ": " + (found.isEmpty() ? "no messages" : found);
    print(new AuditRow(verdict.name()).with(Column.NOTE, note));
    lines.flush();
  }

  Verdict verdict() {
    return verdict;
  }

  List<String> warnings() {
    return warnings;
  }

  private AuditRow message(Kind kind, StringBuilder json, String hex) {
    counts.merge(kind, 1L, Long::sum);
    return new AuditRow(kind.name()).with(Column.MESSAGE, json).with(Column.HEX, hex);
  }

  private void printInSession(AuditRow row, Operation operation, Sender sender) {
    print(
        row.at(operation.sequence(), operation.timestampNs())
            // As text, because spreadsheets and JavaScript round numbers of 19 digits.
            .with(Column.SESSION, Long.toString(operation.sessionId()))
            .with(Column.SESSION_NAME, sender.name())
            .with(Column.CLIENT_KEY, sender.clientKey())
            .with(Column.NUMBER, operation.clientSequence()));
  }

  private void print(AuditRow row) {
    lines.print(row.render(format));
  }
}
