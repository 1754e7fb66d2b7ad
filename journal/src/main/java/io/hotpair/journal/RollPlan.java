package io.hotpair.journal;

/**
 * Decides at which record the active segment ends.
 *
 * <p>A roll is only cheap if the next segment was created in advance, and that needs its first
 * sequence. A limit in bytes is therefore turned into a sequence: from the size of the records in
 * the previous segment, and again when this segment is half full. If the next segment is not ready
 * in time, the roll is postponed, but not past a hard limit. Owner thread, unless a method says
 * otherwise.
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

  /** Records from one attempt to roll early to the next; 0 while no early roll is planned. */
  private long step;

  private boolean isRequestSeen;
  private volatile boolean isRequested;
  private volatile Next next;

  /**
   * The planned roll.
   *
   * @param firstSequence first record of the next segment.
   * @param prepareAt last sequence from which on that segment should be ready.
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

  /** How many records of this segment's average length make up the target size. */
  private long recordsForTarget() {
    return Math.max(1, targetBytes / (bytes / records));
  }

  void onAppended(long sequence, int length) {
    records++;
    bytes += length;
    if (!isRequestSeen && isRequested) {
      isRequestSeen = true;
      plan(sequence, 1);
    } else if (!isHalfFull && bytes >= targetBytes / 2) {
      isHalfFull = true;
      // A new plan makes the prepared segment useless, so only a poor one is replaced.
      if (step == 0 || next.firstSequence() - sequence > 3 * records) {
        plan(sequence, records);
      }
    }
  }

  /** Whether this record must begin a new segment, even if the owner has to create it. */
  boolean mustRoll(long sequence) {
    return sequence - first >= maxRecords || bytes / MAX_OVERSHOOT >= targetBytes;
  }

  /** Whether this record should begin a new segment, provided that the segment is ready. */
  boolean shouldRoll(long sequence) {
    return sequence >= next.firstSequence();
  }

  /** The next segment was not ready for this record. */
  void postpone(long sequence) {
    plan(sequence - 1, 2 * step);
  }

  private void plan(long lastSequence, long count) {
    step = count;
    next = new Next(Math.min(first + maxRecords, lastSequence + 1 + count), lastSequence);
  }

  /** Asks for a roll within the next few records. Any thread. */
  void request() {
    isRequested = true;
  }

  /** The planned roll. Any thread. */
  Next next() {
    return next;
  }
}
