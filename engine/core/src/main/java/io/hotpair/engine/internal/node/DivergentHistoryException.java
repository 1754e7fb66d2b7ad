package io.hotpair.engine.internal.node;

/**
 * Thrown when a node outside the view has applied records that the primary's history does not
 * contain. The cause is a forced promotion, or a power failure of all hosts.
 *
 * <p>Application state is never rolled back. Close the replica and launch it again with a new
 * service instance. The replica then re-initializes from the primary, and keeps its old files on
 * disk.
 */
public final class DivergentHistoryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final long sharedTo;
  private final long appliedTo;

  DivergentHistoryException(long sharedTo, long appliedTo) {
    super(
        "this node applied records up to "
            + appliedTo
            + ", but the primary's history differs after "
            + sharedTo
            + ", so the operations in between are LOST. The cause is a forced promotion, or a power"
            + " failure of all hosts. Launch the replica again: it re-initializes itself from the"
            + " primary, and keeps its old files in 'given-up' in its directory");
    this.sharedTo = sharedTo;
    this.appliedTo = appliedTo;
  }

  /** Returns the last sequence that both histories share. */
  public long sharedTo() {
    return sharedTo;
  }

  /** Returns the last sequence that this node may have applied. */
  public long appliedTo() {
    return appliedTo;
  }
}
