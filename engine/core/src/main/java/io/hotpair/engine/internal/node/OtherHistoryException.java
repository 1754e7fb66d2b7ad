package io.hotpair.engine.internal.node;

/**
 * A node outside the view has applied records that its primary's history does not contain: an
 * operator forced the primary, or all hosts lost their power. State is never rolled back, so the
 * replica is to be closed and launched again with a new service: it begins from what the primary
 * has. What it had is kept on its disk.
 */
public final class OtherHistoryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final long sharedTo;
  private final long appliedTo;

  OtherHistoryException(long sharedTo, long appliedTo) {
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

  /** The last record that both histories have. */
  public long sharedTo() {
    return sharedTo;
  }

  /** The last record that the node's state may have. */
  public long appliedTo() {
    return appliedTo;
  }
}
