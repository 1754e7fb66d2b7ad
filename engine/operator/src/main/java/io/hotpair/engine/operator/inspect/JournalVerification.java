package io.hotpair.engine.operator.inspect;

import io.hotpair.engine.backup.SequenceRange;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.scan.JournalScan;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The result of verifying a journal, as {@code hotpair journal verify} does. Verification checks
 * every record's checksum, the continuity of sequence numbers, and the start of each epoch.
 *
 * @param lastSequence the last record's sequence number, or 0 if the journal is empty
 * @param tail a description of harmless data after the last record, or an empty string
 */
public record JournalVerification(
    long firstSequence,
    long lastSequence,
    long epochs,
    int segments,
    long bytes,
    int nodeId,
    String cluster,
    String tail,
    long records,
    EpochTable history,
    List<SequenceRange> gaps) {

  /**
   * Verifies the journal in a node's directory without involving the node. Throws a {@link
   * JournalException} at the first corruption.
   */
  public static JournalVerification of(Path directory) {
    return of(directory, scan -> {});
  }

  /** Like {@link #of(Path)}, and calls {@code progress} for each record. */
  static JournalVerification of(Path directory, Consumer<JournalScan> progress) {
    OrderCheck order = new OrderCheck();
    Set<String> segments = new HashSet<>();
    List<SequenceRange> gaps = new ArrayList<>();
    long records = 0;
    try (JournalScan scan = JournalScan.open(directory)) {
      scan.skipGaps((from, to) -> {
        gaps.add(new SequenceRange(from, to));
        order.onGap();
      });
      try {
        scan.skips(); // verifies their checksum
        while (scan.next()) {
          records++;
          order.onRecord(scan);
          segments.add(scan.segmentName());
          progress.accept(scan);
        }
      } catch (JournalException e) {
        throw new JournalException(
            "DAMAGED after "
                + range(scan.firstSequence(), scan.sequence(), records)
                + ": "
                + e.getMessage(),
            e);
      }
      return new JournalVerification(
          scan.firstSequence(),
          scan.sequence(),
          order.epochs(),
          segments.size(),
          scan.bytesRead(),
          scan.nodeId(),
          scan.clusterName(),
          scan.tail(),
          records,
          scan.epochs(),
          gaps);
    }
  }

  /** Describes the number and range of the records. */
  String range() {
    return range(firstSequence, lastSequence, records);
  }

  private static String range(long first, long last, long records) {
    if (last == 0) {
      return "no records";
    }
    return String.format(Locale.ROOT, "%,d records (sequences %d to %d)", records, first, last);
  }
}
