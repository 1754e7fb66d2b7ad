package io.hotpair.journal.record;

import org.agrona.collections.LongArrayList;

/**
 * Maps each epoch to its first sequence number. As in Apache Kafka's KIP-101, the table is used to
 * find where two journals diverge. It does no I/O and is not thread-safe.
 */
public final class EpochTable {
  private final LongArrayList epochs = new LongArrayList();
  private final LongArrayList firstSequences = new LongArrayList();
  private long lastSequence;

  /**
   * Adds the next record to the table.
   *
   * @param epoch the record's epoch, which must not be lower than the previous record's.
   * @param sequence the previous record's sequence number plus 1, or any value for the first
   *     record.
   * @throws IllegalArgumentException if either argument is out of order.
   */
  public void onRecord(long epoch, long sequence) {
    long lastEpoch = lastEpoch();
    if (epoch < lastEpoch || epoch <= 0) {
      throw new IllegalArgumentException(
          "epoch " + epoch + " of record " + sequence + " is below " + lastEpoch);
    }
    if (!epochs.isEmpty() && sequence != lastSequence + 1) {
      throw new IllegalArgumentException("record " + sequence + " does not follow " + lastSequence);
    }
    if (epoch > lastEpoch) {
      epochs.addLong(epoch);
      firstSequences.addLong(sequence);
    }
    lastSequence = sequence;
  }

  /**
   * Truncates the table after a record.
   *
   * @param sequence the last record to keep, or 0 to keep none.
   */
  public void cut(long sequence) {
    if (sequence >= lastSequence) {
      return;
    }
    int last = epochs.size() - 1;
    while (last >= 0 && firstSequences.getLong(last) > sequence) {
      epochs.fastUnorderedRemove(last);
      firstSequences.fastUnorderedRemove(last);
      last--;
    }
    lastSequence = last < 0 ? 0 : sequence;
  }

  /**
   * Restores a saved row. Restore the rows in order, and then call {@link #restoreEnd}.
   *
   * @throws IllegalArgumentException unless both values are greater than those of the previous row.
   */
  public void restore(long epoch, long firstSequence) {
    if (epoch <= lastEpoch() || (!epochs.isEmpty() && firstSequence <= lastFirstSequence())) {
      throw new IllegalArgumentException("epoch " + epoch + " from " + firstSequence);
    }
    epochs.addLong(epoch);
    firstSequences.addLong(firstSequence);
    lastSequence = firstSequence;
  }

  /**
   * Restores the end of a saved table.
   *
   * @param sequence the sequence number of the last record, or 0 if the table was empty.
   * @throws IllegalArgumentException if the sequence number is inconsistent with the rows.
   */
  public void restoreEnd(long sequence) {
    if (epochs.isEmpty() ? sequence != 0 : sequence < lastFirstSequence()) {
      throw new IllegalArgumentException("last sequence " + sequence);
    }
    lastSequence = sequence;
  }

  /** Replaces this table's contents with those of another table. */
  public void resetTo(EpochTable other) {
    epochs.clear();
    firstSequences.clear();
    epochs.addAll(other.epochs);
    firstSequences.addAll(other.firstSequences);
    lastSequence = other.lastSequence;
  }

  /**
   * Returns a copy of the table that ends at the given record.
   *
   * @param sequence the last record to include, at most {@link #lastSequence()}.
   */
  public EpochTable upTo(long sequence) {
    EpochTable table = copy();
    table.cut(sequence);
    return table;
  }

  /** Returns whether another table has the same rows and the same last sequence number. */
  public boolean isSameAs(EpochTable other) {
    return lastSequence == other.lastSequence
        && epochs.equals(other.epochs)
        && firstSequences.equals(other.firstSequences);
  }

  /** Returns an independent copy of the table. */
  public EpochTable copy() {
    EpochTable copy = new EpochTable();
    copy.resetTo(this);
    return copy;
  }

  private long lastFirstSequence() {
    return firstSequences.getLong(firstSequences.size() - 1);
  }

  /** Returns the epoch of the last record, or 0 if the table is empty. */
  public long lastEpoch() {
    return epochs.isEmpty() ? 0 : epochs.getLong(epochs.size() - 1);
  }

  /** Returns the sequence number of the last record, or 0 if the table is empty. */
  public long lastSequence() {
    return lastSequence;
  }

  /**
   * Returns the highest epoch in the table that does not exceed the given epoch, or 0 if there is
   * none.
   */
  public long floorEpoch(long epoch) {
    int row = floor(epochs, epoch);
    return row < 0 ? 0 : epochs.getLong(row);
  }

  /**
   * Returns the index of the last row whose value does not exceed the given value, or -1 if there
   * is none.
   */
  private static int floor(LongArrayList ascending, long value) {
    int row = ascending.size() - 1;
    while (row >= 0 && ascending.getLong(row) > value) {
      row--;
    }
    return row;
  }

  /**
   * Returns the sequence number of the last record in the given epoch or any earlier epoch, or 0 if
   * there is no such record.
   */
  public long endOf(long epoch) {
    int row = floor(epochs, epoch);
    if (row < 0) {
      return 0;
    }
    return row == epochs.size() - 1 ? lastSequence : firstSequences.getLong(row + 1) - 1;
  }

  /**
   * Returns the epoch of a record, or 0 if the record precedes the table.
   *
   * @param sequence the record's sequence number, at most {@link #lastSequence()}.
   */
  public long epochOf(long sequence) {
    int row = floor(firstSequences, sequence);
    return row < 0 ? 0 : epochs.getLong(row);
  }

  /** Returns the number of epochs in the table. */
  public int size() {
    return epochs.size();
  }

  /**
   * Returns the epoch in a row. The rows are in ascending order.
   *
   * @param index the row, from 0 to {@link #size()} - 1.
   */
  public long epochAt(int index) {
    return epochs.getLong(index);
  }

  /**
   * Returns the first sequence number of the epoch in a row.
   *
   * @param index the row, from 0 to {@link #size()} - 1.
   */
  public long firstSequenceAt(int index) {
    return firstSequences.getLong(index);
  }
}
