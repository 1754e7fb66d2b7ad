package io.hotpair.journal.writer;

/**
 * Decides at which record the active segment ends.
 *
 * <p>A roll is cheap only if the next segment was created in advance, which requires knowing its
 * first sequence number. A size limit is therefore converted into a sequence number. The first
 * estimate uses the record sizes of the previous segment, and is revised when the active segment is
 * half full. If the next segment is not ready in time, the roll is postponed, but never past a hard
 * limit.
 *
 * <p>Use it only on the owner thread, unless a method is marked thread-safe.
 */
final class RollPlan {
  /** The hard limit of a segment's size, as a multiple of its target size. */
  private static final int MAX_OVERSHOOT = 4;

  private final long maxRecords;
  private final long targetBytes;
  private long first;
  private long records;
  private long bytes;
  private boolean isHalfFull;

  /** The number of records between two attempts to roll early, or 0 if no early roll is planned. */
  private long step;

  private boolean isRequestSeen;
  private volatile boolean isRequested;
  private volatile Next next;

  /**
   * A planned roll.
   *
   * @param firstSequence the first record of the next segment.
   * @param prepareAt the append position from which the next segment should be ready.
   */
  record Next(long firstSequence, long prepareAt) {}

  RollPlan(long maxRecords, long targetBytes) {
    this.maxRecords = maxRecords;
    this.targetBytes = targetBytes;
  }

  /** Starts the plan for a new, empty segment. */
  void onSegment(long firstSequence) {
    long expected = isHalfFull ? recordsForTarget() : maxRecords;
    first = firstSequence;
    records = 0;
    bytes = 0;
    isHalfFull = false;
    step = 0;
    isRequestSeen = false;
    isRequested = false;
    next = new Next(first + maxRecords, first + maxRecords / 2);
    if (expected < maxRecords) {
      plan(first - 1, expected);
      step = Math.max(1, expected / 2); // leaves room for two more attempts
    }
  }

  /** Returns how many records of this segment's average length add up to the target size. */
  private long recordsForTarget() {
    assert records > 0 && bytes >= records : "an average length needs a record";
    return Math.max(1, targetBytes / (bytes / records));
  }

  /** Notes an entry of {@code count} records, the last of which has the given sequence number. */
  void onAppended(long sequence, int count, int length) {
    records += count;
    bytes += length;
    if (!isRequestSeen && isRequested) {
      isRequestSeen = true;
      plan(sequence, 1);
    } else if (!isHalfFull && bytes >= targetBytes / 2) {
      isHalfFull = true;
      // A new plan makes the prepared segment useless, so replace only a badly wrong estimate.
      if (step == 0 || next.firstSequence() - sequence > 3 * records) {
        plan(sequence, records);
      }
    }
  }

  /**
   * Returns whether this record must begin a new segment, even if the owner thread has to create
   * the segment.
   */
  boolean mustRoll(long sequence) {
    return sequence - first >= maxRecords || bytes / MAX_OVERSHOOT >= targetBytes;
  }

  /** Returns whether this record should begin a new segment, provided that the segment is ready. */
  boolean shouldRoll(long sequence) {
    return sequence >= next.firstSequence();
  }

  /** Postpones the roll, because the next segment was not ready for this record. */
  void postpone(long sequence) {
    assert !mustRoll(sequence) : "a roll is never postponed past the hard limit";
    plan(sequence - 1, 2 * step);
  }

  private void plan(long lastSequence, long count) {
    step = count;
    next = new Next(Math.min(first + maxRecords, lastSequence + 1 + count), lastSequence);
  }

  /** Requests a roll within the next few records. Thread-safe. */
  void request() {
    isRequested = true;
  }

  /** Returns the planned roll. Thread-safe. */
  Next next() {
    return next;
  }
}
