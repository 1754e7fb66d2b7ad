package io.hotpair.engine.kernel.node.membership;

/**
 * Decides when a standby requests records from the primary's journal, and which records (P8 a).
 *
 * <p>Each request covers a range of records. The standby requests the next range when half of the
 * current range has arrived.
 *
 * <p>A request is repeated only if neither the next record nor a duplicate arrives. If the standby
 * repeated requests to a slow primary, the primary would send everything twice, become even slower,
 * and never recover.
 */
final class CatchUpRequests {
  /**
   * A catch-up request is repeated after no record has arrived for this many request intervals. The
   * value is high because the catch-up stream retransmits lost packets itself, and because the
   * primary's thread has been seen to stall for more than 20 ms.
   */
  private static final int SILENT_INTERVALS = 50;

  /** The longest timeout of a distant node, as a multiple of the shortest. */
  private static final int MAX_BACKOFF = 8;

  /** The number of intervals after which a setback is forgotten: ten seconds by default. */
  private static final int MEMORY_INTERVALS = 5_000;

  /** Returned by {@link #due} if no request is due. */
  static final long NOTHING = 0;

  private final long intervalNs;
  private boolean isDue;
  private boolean isEndDue;
  private boolean hasReceived;
  private long receivedAtNs;
  private long requestedTo;
  private long requestedLength;
  private boolean hasRepeated;
  private int backoff = 1;
  private long backoffSinceNs;
  private int timeoutsInARow;
  private long timedOutAt;
  private boolean hasStandbyFailed;
  private long standbyFailedNs;

  CatchUpRequests(long intervalNs) {
    this.intervalNs = intervalNs;
  }

  /** Discards the outstanding requests, so that the next request is sent immediately. */
  void restart() {
    isDue = true;
    requestedTo = 0;
    hasStandbyFailed = false;
  }

  /**
   * Discards the outstanding catch-up requests. Call this when the live stream delivers, and no
   * records are missing.
   *
   * @param sequence the last record that this node has received.
   */
  void onLive(long sequence) {
    isEndDue |= requestedTo > sequence;
    requestedTo = 0;
  }

  /** Returns true once if the primary is still serving a range that is no longer needed. */
  boolean takeEnd() {
    boolean wasDue = isEndDue;
    isEndDue = false;
    return wasDue;
  }

  /** Notes that a catch-up record has arrived, even if it is a duplicate. */
  void onReceived() {
    hasReceived = true;
  }

  /** Notes a duplicate. It shows that the last repeat was needless, so the timeout is too short. */
  void onDuplicate() {
    if (hasRepeated) {
      backoff = Math.min(MAX_BACKOFF, 2 * backoff);
    }
    hasRepeated = false;
  }

  /**
   * Returns the first sequence to request now, or {@link #NOTHING}.
   *
   * @param sequence the last record that this node has received.
   * @param mayBeDistant whether to lengthen a timeout that is too short. A narrow link can stall
   *     for longer than the timeout, and each needless repeat then fills it with duplicates (N5).
   */
  long due(long sequence, boolean mayBeDistant, long nowNs) {
    if (hasReceived) {
      hasReceived = false;
      receivedAtNs = nowNs;
    }
    boolean isComplete = sequence >= requestedTo;
    long timeoutNs =
        isComplete
            ? intervalNs
            : intervalNs * SILENT_INTERVALS * (mayBeDistant ? backoff(nowNs) : 1);
    if (isDue || nowNs - receivedAtNs >= timeoutNs) {
      if (!isDue && !isComplete) {
        onTimeout(sequence, nowNs);
      }
      isDue = false;
      receivedAtNs = nowNs;
      return sequence + 1;
    }
    // A range is only a few batches, so all of it may arrive between two calls.
    boolean isHalfComplete = requestedTo > 0 && requestedTo - sequence <= requestedLength / 2;
    return isHalfComplete ? Math.max(requestedTo, sequence) + 1 : NOTHING;
  }

  private int backoff(long nowNs) {
    if (backoff > 1 && nowNs - backoffSinceNs >= intervalNs * MEMORY_INTERVALS) {
      backoff /= 2;
      backoffSinceNs = nowNs;
    }
    return backoff;
  }

  private void onTimeout(long sequence, long nowNs) {
    hasRepeated = true;
    backoffSinceNs = nowNs;
    timeoutsInARow = sequence == timedOutAt ? timeoutsInARow + 1 : 1;
    timedOutAt = sequence;
    if (timeoutsInARow > 1) { // one request may simply be lost
      timeoutsInARow = 0;
      hasStandbyFailed = !avoidsStandby(nowNs);
      standbyFailedNs = nowNs;
    }
  }

  /**
   * Returns whether an inactive node must ask the primary for a while, because the hot standby has
   * sent nothing. That standby may be out of reach, or have pruned the records.
   */
  boolean avoidsStandby(long nowNs) {
    return hasStandbyFailed && nowNs - standbyFailedNs < intervalNs * MEMORY_INTERVALS;
  }

  /** Notes the range that was requested. The range is empty if the ring had no room. */
  void onAsked(long firstSequence, long lastSequence) {
    isEndDue = false;
    requestedTo = lastSequence;
    requestedLength = lastSequence - firstSequence + 1;
  }
}
