package io.hotpair.engine.kernel.node.membership;

/**
 * Tracks the last record that this node has accepted, and checks whether a received record may
 * follow it.
 *
 * <p>Two journals that contain the same (epoch, sequence) are identical up to that record. This
 * holds because each epoch has one primary (P3), and the first record of an epoch names the
 * previous epoch. Checking each new record against the last one therefore keeps a standby's journal
 * a prefix of the primary's.
 */
public final class LogTail {
  /** How a received record relates to the last record that this node has accepted. */
  public enum Verdict {
    /** The record directly follows the last accepted record. */
    NEXT,
    /** The record is a duplicate. */
    KNOWN,
    /** Earlier records are missing. */
    GAP,
    /**
     * The record belongs to a different history. The journal must be aligned with the primary's
     * before the record can be accepted.
     */
    UNALIGNED
  }

  private long epoch;
  private long sequence;

  /**
   * Classifies a received record.
   *
   * @param previousEpoch the previous epoch that an EpochStart record names, or -1 for any other
   *     record.
   */
  public Verdict judge(long recordEpoch, long recordSequence, long previousEpoch) {
    if (recordSequence <= sequence) {
      return Verdict.KNOWN;
    }
    if (recordSequence > sequence + 1) {
      return Verdict.GAP;
    }
    boolean follows =
        previousEpoch < 0 ? recordEpoch == epoch : previousEpoch == epoch && recordEpoch > epoch;
    return follows ? Verdict.NEXT : Verdict.UNALIGNED;
  }

  /** Moves the tail forward to an accepted record, or back to a truncation point. */
  public void moveTo(long lastEpoch, long lastSequence) {
    assert lastSequence >= 0 && (lastEpoch > 0 || lastSequence == 0) : "every record has an epoch";
    epoch = lastEpoch;
    sequence = lastSequence;
  }

  /** Returns the sequence of the last record, or 0 if there is none. */
  public long sequence() {
    return sequence;
  }
}
