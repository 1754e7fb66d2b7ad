package io.hotpair.journal;

import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.RecordFields;
import io.hotpair.journal.record.RecordFlyweight;
import org.agrona.DirectBuffer;

/**
 * Reads records in order, and verifies each record's checksum before returning it. Not thread-safe.
 */
public interface JournalCursor extends AutoCloseable {
  /**
   * Moves to the next record.
   *
   * @return false if there is no next record yet.
   * @throws JournalException if the record is corrupt, or if the journal was truncated before this
   *     cursor's position. For a corrupt record, the message names the segment and the sequence
   *     number.
   */
  boolean next();

  /**
   * Repositions the cursor.
   *
   * @param sequence the record that the next call to {@link #next} moves to. The valid range is the
   *     same as for opening a cursor.
   * @throws JournalException if the record has been truncated or pruned, or lies beyond the end of
   *     the journal.
   */
  default void seek(long sequence) {
    throw new UnsupportedOperationException("this cursor cannot skip records");
  }

  /**
   * Returns the sequence number of the current record, or 0 before the first call to {@link #next}.
   */
  long sequence();

  /**
   * Returns the buffer that contains the current record. The buffer must not be modified, and is
   * valid until the cursor moves or is closed.
   */
  DirectBuffer buffer();

  /**
   * Returns the current record, until the cursor moves. This can be cheaper than {@link #buffer}.
   */
  default RecordFields fields() {
    return new RecordFlyweight().wrap(buffer(), offset(), length());
  }

  /**
   * Returns the current record of an output log, until the cursor moves. The result must not be
   * changed. This can be cheaper than {@link #buffer}.
   *
   * @param spare an instance that the cursor may fill and return.
   */
  default OutputRecord output(OutputRecord spare) {
    return spare.wrap(buffer(), offset(), length());
  }

  /** Returns the offset of the current record in {@link #buffer()}. */
  int offset();

  /** Returns the length of the current record in bytes. */
  int length();

  @Override
  void close();
}
