package io.hotpair.engine.kernel.node.pipeline;

/** Thrown when a replay has other results than this node had for the same records (S9). */
public final class ReplayMismatchException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final long sequence;
  private final long stored;
  private final long replayed;
  private final boolean isOfPrimary;

  ReplayMismatchException(
      long matchedTo, long sequence, long stored, long replayed, boolean isOfPrimary) {
    super(
        "the replay of records "
            + (matchedTo + 1)
            + " to "
            + sequence
            + " has other results than this node had before");
    this.sequence = sequence;
    this.stored = stored;
    this.replayed = replayed;
    this.isOfPrimary = isOfPrimary;
  }

  private ReplayMismatchException(ReplayMismatchException found, String message) {
    super(message, found);
    sequence = found.sequence;
    stored = found.stored;
    replayed = found.replayed;
    isOfPrimary = found.isOfPrimary;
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

  /** Returns whether this node was the primary. Any other node replays only under a primary. */
  public boolean isOfPrimary() {
    return isOfPrimary;
  }
}
