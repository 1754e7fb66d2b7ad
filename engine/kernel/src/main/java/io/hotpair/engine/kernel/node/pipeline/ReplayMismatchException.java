package io.hotpair.engine.kernel.node.pipeline;

/** Thrown when a replay has other results than this node had for the same records (S9). */
public final class ReplayMismatchException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final long sequence;
  private final long stored;
  private final long replayed;
  private final long matchedTo;

  ReplayMismatchException(long matchedTo, long sequence, long stored, long replayed) {
    super(
        "the replay of records "
            + (matchedTo + 1)
            + " to "
            + sequence
            + " has other results than this node had before");
    this.matchedTo = matchedTo;
    this.sequence = sequence;
    this.stored = stored;
    this.replayed = replayed;
  }

  /** Reports a mismatch of an earlier launch, whose records a snapshot has replaced since. */
  static ReplayMismatchException ofEarlierLaunch(long matchedTo, long sequence) {
    return new ReplayMismatchException(matchedTo, sequence, 0, 0)
        .withMessage(
            "this build has replayed the records up to "
                + sequence
                + " to other results, and the primary's snapshot has replaced them since");
  }

  private ReplayMismatchException(ReplayMismatchException found, String message) {
    super(message, found);
    sequence = found.sequence;
    stored = found.stored;
    replayed = found.replayed;
    matchedTo = found.matchedTo;
  }

  /** Returns the same mismatch with a message for the operator. */
  public ReplayMismatchException withMessage(String message) {
    return new ReplayMismatchException(this, message);
  }

  /** Returns the record after which the digests differ. */
  public long sequence() {
    return sequence;
  }

  public long stored() {
    return stored;
  }

  public long replayed() {
    return replayed;
  }

  /** Returns the last record up to which the results are known to be unchanged. */
  public long matchedTo() {
    return matchedTo;
  }
}
