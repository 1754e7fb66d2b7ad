package io.hotpair.journal;

import java.io.IOException;
import java.nio.file.Path;
import org.agrona.collections.LongLongConsumer;

/**
 * Reads the journal of a node or of a backup once. It takes no lock, writes nothing and maps
 * nothing, so the node may be running. Unlike {@link JournalReader} it verifies as it goes, so it
 * opens at once and returns every record before the first damage. One thread.
 */
public abstract class JournalScan implements JournalCursor {
  JournalScan() {}

  /**
   * Opens a journal directory at its first record.
   *
   * @param directory of a node, or of a backup.
   * @return the scan.
   * @throws JournalException if there is no journal.
   */
  public static JournalScan open(Path directory) {
    return open(directory, 1);
  }

  /**
   * Opens a journal directory at a record.
   *
   * @param directory of a node, or of a backup.
   * @param fromSequence the first record to give out; the first that there is if that is greater.
   * @return the scan; it gives out nothing if the journal ends before that record.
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
   * Makes {@link #next} skip ranges of records that a backup lacks. By default it throws there.
   *
   * @param listener receives the first and the last sequence of each range.
   */
  public void skipGaps(LongLongConsumer listener) {}

  /**
   * The record that {@link #next} moved to.
   *
   * @return the record, verified; valid until the next call on this scan.
   */
  public abstract RecordFlyweight record();

  /**
   * Name of the cluster that the node belongs to.
   *
   * @return name.
   */
  public abstract String clusterName();

  /**
   * Id of the node.
   *
   * @return id.
   */
  public abstract int nodeId();

  /**
   * Sequence of the first record of the journal.
   *
   * @return 1 unless older records were pruned.
   */
  public abstract long firstSequence();

  /**
   * Epoch of the record before the one that {@link #next} would move to, as far as it was looked.
   *
   * @return 0 if there is none.
   */
  public abstract long lastEpoch();

  /**
   * Returns the epochs of all records up to the last one that was read, including pruned ones.
   *
   * @return a copy of the table; empty for the outputs of a backup.
   */
  public abstract EpochTable epochs();

  /**
   * Epoch of the record before the first one of the segment that is being read, as the segment's
   * own header says.
   *
   * @return 0 if there is none.
   */
  public abstract long epochBeforeSegment();

  /**
   * Name of the segment that is being read.
   *
   * @return empty before the first record.
   */
  public abstract String segmentName();

  /**
   * How far the scan is, to be held against the bytes that the journal has on the disk.
   *
   * @return bytes.
   */
  public abstract long bytesRead();

  /**
   * What is behind the last record that is no damage: a record that was being written when its
   * process ended, or what a loss of power left behind a hole.
   *
   * @return empty if there is nothing, or {@link #next} has not returned false.
   */
  public abstract String tail();
}
