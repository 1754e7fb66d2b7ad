package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.orderbook.OrderReferences;
import io.hotpair.engine.process.loading.ServiceKind;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.scan.JournalScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Base class for tools that process the records selected by filter options. */
abstract class RecordTool extends Tool.OfNode {
  private static final Pattern RANGE = Pattern.compile("(\\d{1,18})(?:-(\\d{1,18}))?");

  private final OrderReferences references = new OrderReferences();

  @Mixin private ServiceOption whose;

  @Option(names = "--from", paramLabel = "N", description = "First sequence number.")
  private Long from;

  @Option(names = "--to", paramLabel = "N", description = "Last sequence number.")
  private Long to;

  @Option(
      names = "--since",
      paramLabel = "T",
      converter = Timestamps.class,
      description = "Only records at or after this time." + Timestamps.HELP)
  private Long since;

  @Option(
      names = "--until",
      paramLabel = "T",
      converter = Timestamps.class,
      description = "Only records at or before this time.")
  private Long until;

  @Option(names = "--session", paramLabel = "S", description = "Only records of this session.")
  private Long session;

  @Option(
      names = "--session-name",
      paramLabel = "NAME",
      description = "Only operations and SESSION_CLOSE records of sessions with this name.")
  private String sessionName;

  @Option(
      names = "--stream",
      paramLabel = "NAME",
      description = "Only outputs on this public stream, by name or number.")
  private String stream;

  @Option(names = "--owner", paramLabel = "N", description = "Only outputs to this owner.")
  private Long owner;

  @Option(
      names = "--number",
      paramLabel = "N[-M]",
      description = "Only these output numbers, or these client sequence numbers: 17, or 17-20.")
  private String numbers;

  @Option(
      names = "--order",
      paramLabel = "ID",
      description = "Only operations on this order (order book).")
  private Long order;

  @Option(
      names = "--symbol",
      paramLabel = "N",
      description =
          "Only operations on this symbol (order book). An operation that has only an order id"
              + " belongs to the symbol of the last new order with that id.")
  private Integer symbol;

  private Path journal;
  private ServiceKind service;
  private Long streamId;
  private long unknownNames;
  private long firstNumber;
  private long lastNumber = Long.MAX_VALUE;

  /** Returns whether only operation records are selected. */
  boolean isOfOperations() {
    return false;
  }

  /** Throws a usage error if the options conflict. */
  private void check() {
    refuseIf(
        (order != null || symbol != null) && service != ServiceKind.ORDERBOOK,
        "--order and --symbol need --service orderbook, not " + service.name());
    refuseIf(from != null && from < 1, "--from " + from + ": must be 1 or more");
    refuseIf(from != null && to != null && to < from, "--to " + to + " is below --from " + from);
    refuseIf(since != null && until != null && until < since, "--until is before --since");
    checkOutputs();
  }

  private void checkOutputs() {
    if (stream != null && stream.matches("[1-9][0-9]{0,8}")) {
      streamId = -Long.parseLong(stream);
    } else if (stream != null) {
      List<String> names = StreamNames.of(service.newService());
      refuseIf(
          service == ServiceKind.UNKNOWN,
          "--stream "
              + stream
              + ": give the service with --service or --jar, or give the stream's number");
      refuseIf(
          !names.contains(stream),
          "--stream " + stream + ": service " + service.name() + " has " + names);
      streamId = -1L - names.indexOf(stream);
    }
    if (numbers != null) {
      Matcher range = RANGE.matcher(numbers);
      refuseIf(!range.matches(), "--number " + numbers + ": give 17, or 17-20");
      firstNumber = Long.parseLong(range.group(1));
      lastNumber = range.group(2) == null ? firstNumber : Long.parseLong(range.group(2));
    }
  }

  /**
   * Opens a scan at the first record that the options need. Reports requested records that have
   * been pruned.
   */
  final JournalScan open() {
    // Outputs are stored in a separate journal inside the node's directory.
    Path outputs = Records.outputsIn(directory);
    boolean isOfOutputs = !isOfOperations() && (stream != null || owner != null);
    journal = isOfOutputs && Files.isDirectory(outputs) ? outputs : directory;
    service = whose.choiceIn(journal);
    check();
    // Filtering by symbol must scan from the start, because only the new order names its symbol.
    JournalScan scan = JournalScan.open(journal, from == null || symbol != null ? 1 : from);
    scan.skipGaps(
        (start, end) -> err().println("note: the backup lacks records " + start + " to " + end));
    long first = scan.firstSequence();
    if (first > (from == null ? 1 : from) && (from != null || to != null)) {
      String pruned =
          journal
              + " begins with record "
              + first
              + ": older records were pruned. Another node or an archive (hotpair.retention) may"
              + " have them";
      if (to != null && to < first) {
        scan.close();
        throw new JournalException(pruned);
      }
      err().println("note: " + pruned);
    }
    return scan;
  }

  /** Creates a renderer for the journal's records. Call this after {@link #open}. */
  final RecordText newText(Senders senders) {
    return new RecordText(service, senders);
  }

  final Senders sendersOf(JournalScan scan) {
    return new Senders(journal, scan);
  }

  /** Receives the selected records. */
  @FunctionalInterface
  interface Taker {
    void take(RecordFlyweight record) throws IOException;
  }

  /**
   * Passes each selected record of a newly opened scan to {@code taker}, and returns the number of
   * such records. Prints a note if no record matches.
   */
  final long forEach(JournalScan scan, Senders senders, Taker taker) throws IOException {
    long count = 0;
    try (ProgressBar bar = progressOf(journal)) {
      while (scan.next() && (to == null || scan.sequence() <= to)) {
        if (matches(scan.record()) && hasName(senders)) {
          taker.take(scan.record());
          count++;
        }
        bar.onRecord(scan);
      }
    }
    if (count == 0) {
      long first = scan.firstSequence();
      err().println("note: no record from " + first + " on matches");
    }
    if (unknownNames > 0) {
      err()
          .println(
              "note: records left out because their session's name is unknown: " + unknownNames);
    }
    return count;
  }

  private boolean hasName(Senders senders) {
    if (sessionName == null) {
      return true;
    }
    Sender sender = senders.current();
    if (sender != null && sender.name() == null) {
      unknownNames++;
    }
    return sender != null && sessionName.equals(sender.name());
  }

  private boolean matches(RecordFlyweight record) {
    return namesOrderOrSymbol(record)
        && (!isOfOperations() || record.kind() == RecordKind.OPERATION)
        && (from == null || record.sequence() >= from)
        && (since == null || record.timestampNs() >= since)
        && (until == null || record.timestampNs() <= until)
        && (session == null || record.sessionId() == session)
        && isAddressedTo(streamId, record)
        && isAddressedTo(owner, record)
        && record.clientSequence() >= firstNumber
        && record.clientSequence() <= lastNumber;
  }

  /**
   * Returns whether the record is an output for the given stream or owner. Returns true if {@code
   * to} is null.
   */
  private static boolean isAddressedTo(Long to, RecordFlyweight record) {
    return to == null || (record.kind() == RecordKind.OUTPUT && record.sessionId() == to);
  }

  private boolean namesOrderOrSymbol(RecordFlyweight record) {
    if (order == null && symbol == null) {
      return true;
    }
    if (record.kind() != RecordKind.OPERATION) {
      return false;
    }
    references.wrap(
        record.buffer(),
        record.payloadOffset(),
        LinkSession.operationLength(record.sessionId(), record.payloadLength()));
    return (order == null || references.names(order))
        && (symbol == null || references.symbolId() == symbol);
  }
}
