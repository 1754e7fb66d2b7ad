package io.hotpair.journal;

import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.PackReader;
import io.hotpair.journal.record.PackWriter;
import io.hotpair.journal.record.SkipTable;
import org.agrona.DirectBuffer;

/**
 * A node's ordered log of records. Sequence numbers start at 1 and have no gaps. Cursors return
 * each record in the encoding of {@code record.xml}, even if it is stored in a pack.
 *
 * <p>One thread, called the owner thread, appends, truncates, fsyncs and closes. Cursors may be
 * used on other threads, but each cursor on only one thread.
 */
public interface Journal extends AutoCloseable {
  /**
   * Returns the sequence number of the oldest retained record. This is 1 unless records have been
   * pruned.
   */
  long firstSequence();

  /** Returns the sequence number of the last record, or 0 if the journal is empty. Thread-safe. */
  long lastSequence();

  /**
   * Returns a live view of the records' epochs, which is used to find the common prefix of two
   * journals. Use it only on the owner thread.
   */
  EpochTable epochs();

  /** Returns the skipped operations, including those of pruned records. Thread-safe. */
  default SkipTable skips() {
    return SkipTable.NONE;
  }

  /** Replaces the skipped operations atomically, and fsyncs the change. */
  default void storeSkips(SkipTable skips) {
    throw new UnsupportedOperationException("this journal cannot store skips");
  }

  /**
   * Appends one encoded record. When this method returns, the record survives a process crash.
   * After {@link #force} has returned, the record also survives a power failure.
   *
   * @throws IllegalArgumentException if the record's sequence number is not {@code lastSequence() +
   *     1}, or its epoch is lower than the last record's.
   * @throws JournalException if the disk fails. The record is not appended, and the journal accepts
   *     no more records. The message names the file and the remedy.
   */
  void append(DirectBuffer buffer, int offset, int length);

  /**
   * Appends the records in a pack, as if by {@link #append(DirectBuffer, int, int)}. The journal
   * may store them packed. Cursors return the original records in either case.
   *
   * @param pack the records. There must be at least one.
   */
  default void append(PackWriter pack) {
    PackReader records = pack.records();
    while (records.next()) {
      append(records.record(), 0, records.recordLength());
    }
  }

  /**
   * Truncates the journal after a record. The truncation is atomic if the process crashes. A power
   * failure may undo the truncation until {@link #force} has returned. Fsyncing any later record
   * also makes the truncation durable.
   *
   * @param lastSequence the last record to keep. Nothing happens if it is already the last record.
   * @throws IllegalArgumentException if the argument is below {@code firstSequence() - 1} or above
   *     {@link #lastSequence()}.
   */
  void cut(long lastSequence);

  /** Fsyncs all appended records. */
  void force();

  /**
   * Fsyncs the records up to a sequence number, and any earlier truncation, while the owner thread
   * keeps appending. It does not allocate in the steady state. Do not call it on the owner thread.
   *
   * @param sequence the last record to fsync, at most {@link #lastSequence()}.
   */
  default void forceUpTo(long sequence) {}

  /** Returns the approximate number of bytes appended since the journal was opened. Thread-safe. */
  default long appendedBytes() {
    return 0;
  }

  /**
   * Removes old records, in whole segments only. A crash during the call may leave some of those
   * segments in place. Thread-safe.
   *
   * @param upToSequence the last record that is no longer needed. A snapshot must cover this
   *     record.
   */
  default void prune(long upToSequence) {}

  /**
   * Empties the journal so that it continues after a snapshot from another node, and fsyncs the
   * change. The reset is atomic: after a crash, the journal is either unchanged or fully reset.
   *
   * @param history the epochs of all records that the snapshot covers.
   */
  default void resetTo(EpochTable history) {
    throw new UnsupportedOperationException("this journal cannot continue after a snapshot");
  }

  /**
   * Like {@link #resetTo}, but the journal may also move backwards. This is for an output log,
   * whose content can belong to a lost history.
   */
  default void restartAfter(EpochTable history) {
    throw new UnsupportedOperationException("this journal cannot restart");
  }

  /**
   * Opens a cursor, which can read while records are being appended. If a truncation removes only
   * unread records, the cursor simply ends earlier. If it removes records before the cursor's
   * position, {@link JournalCursor#next} throws.
   *
   * @param fromSequence the first record to read, from {@code firstSequence()} to {@code
   *     lastSequence() + 1}.
   */
  JournalCursor cursor(long fromSequence);

  /**
   * Returns the exception that a cursor threw for a corrupt record that is still in the journal, or
   * null if there is none. Thread-safe.
   */
  default JournalException corruption() {
    return null;
  }

  @Override
  void close();
}
