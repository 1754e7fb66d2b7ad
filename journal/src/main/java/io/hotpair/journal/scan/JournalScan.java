package io.hotpair.journal.scan;

import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.RecordFields;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.record.SkipTable;
import java.io.IOException;
import java.nio.file.Path;
import org.agrona.collections.LongLongConsumer;

/**
 * Reads the journal of a node or of a backup once. The scan takes no lock, writes nothing and maps
 * no files, so the node may be running.
 *
 * <p>Unlike {@link io.hotpair.journal.directory.JournalReader}, the scan verifies records as it
 * reads them. It therefore opens immediately, and returns every record before the first corrupt
 * record. Not thread-safe.
 */
public abstract class JournalScan implements JournalCursor {
  JournalScan() {}

  /**
   * Opens the journal in a node's or a backup's directory, at its first record.
   *
   * @throws JournalException if there is no journal.
   */
  public static JournalScan open(Path directory) {
    return open(directory, 1);
  }

  /**
   * Opens the journal in a node's or a backup's directory, at a given record. The scan is empty if
   * the journal ends before that record.
   *
   * @param fromSequence the first record to return. If that record has been pruned, the scan starts
   *     at the oldest retained record.
   * @throws JournalException if there is no journal.
   */
  public static JournalScan open(Path directory, long fromSequence) {
    try {
      BackupScan backup = BackupScan.openIfBackup(directory, fromSequence);
      return backup != null ? backup : new NodeScan(directory, fromSequence);
    } catch (IOException e) {
      throw new JournalException("cannot read the journal " + directory + ": " + e, e);
    }
  }

  /**
   * Makes {@link #next} skip the ranges of records that a backup lacks. By default, a gap causes an
   * exception.
   *
   * @param listener receives the first and last sequence numbers of each skipped range.
   */
  public void skipGaps(LongLongConsumer listener) {}

  /**
   * Returns the current record, which has been verified. It is valid until the scan moves or is
   * closed.
   */
  public abstract RecordFlyweight record();

  @Override
  public RecordFields fields() {
    return record();
  }

  /** Returns the name of the node's cluster. */
  public abstract String clusterName();

  /** Returns the node's id. */
  public abstract int nodeId();

  /**
   * Returns the sequence number of the oldest retained record. This is 1 unless records have been
   * pruned.
   */
  public abstract long firstSequence();

  /**
   * Returns a copy of the epoch table up to the last record that was read, including pruned
   * records. The table is empty for the outputs of a backup.
   */
  public abstract EpochTable epochs();

  /** Reads the skipped operations as they are now, regardless of the scan's position. */
  public abstract SkipTable skips();

  /**
   * Returns the epoch of the record that precedes the current segment, according to the segment's
   * header. Returns 0 if there is no such record.
   */
  public abstract long epochBeforeSegment();

  /** Returns the name of the current segment, or an empty string before the first record. */
  public abstract String segmentName();

  /**
   * Returns the number of bytes read so far. Compare it with the journal's size on disk to show
   * progress.
   */
  public abstract long bytesRead();

  /**
   * Describes ignored data after the last record. Such data is not corruption. It is either a
   * record that a crash left incomplete, or records after a hole from a power failure.
   *
   * @return the description, or an empty string if there is no such data or {@link #next} has not
   *     returned false.
   */
  public abstract String tail();
}
