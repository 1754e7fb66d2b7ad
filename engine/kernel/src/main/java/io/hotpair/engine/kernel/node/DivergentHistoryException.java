package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.model.Position;
import io.hotpair.journal.record.EpochTable;

/**
 * Thrown when a node outside the view may have acknowledged records that the primary's history does
 * not contain. The cause is a forced promotion, or a power failure of all hosts. It is also thrown
 * if only one of the two nodes has skipped an operation.
 *
 * <p>Application state is never rolled back. Close the replica and launch it again with a new
 * service instance. The replica then keeps what both histories share, fetches the rest from the
 * primary, and keeps a copy of its old files on disk.
 */
public final class DivergentHistoryException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final long sharedTo;
  private final long appliedTo;
  private final long lastEpoch;
  private final long lastSequence;
  private final boolean isOfSkip;

  DivergentHistoryException(long sharedTo, EpochTable journal) {
    this(
        sharedTo,
        journal.lastSequence(),
        journal,
        false,
        "this node has records up to "
            + journal.lastSequence()
            + ", but the primary's history differs after "
            + sharedTo
            + ", so the operations in between are LOST. The cause is a forced promotion, or a power"
            + " failure of all hosts");
  }

  private DivergentHistoryException(
      long sharedTo, long appliedTo, EpochTable journal, boolean isOfSkip, String finding) {
    super(
        finding
            + ". Launch the replica again: it continues with the primary's history, and keeps its"
            + " old files in 'given-up' in its directory");
    this.sharedTo = sharedTo;
    this.appliedTo = appliedTo;
    lastEpoch = journal.lastEpoch();
    lastSequence = journal.lastSequence();
    this.isOfSkip = isOfSkip;
  }

  static DivergentHistoryException ofSkip(long sequence, long appliedTo, EpochTable journal) {
    return new DivergentHistoryException(
        sequence - 1,
        appliedTo,
        journal,
        true,
        "this node and the primary disagree on whether record " + sequence + " is skipped");
  }

  /** Returns whether the histories differ in a skip of the record after {@link #sharedTo}. */
  public boolean isOfSkip() {
    return isOfSkip;
  }

  /** Returns the last sequence that both histories share. */
  public long sharedTo() {
    return sharedTo;
  }

  /** Returns the last sequence that this node may have applied. */
  public long appliedTo() {
    return appliedTo;
  }

  /** Returns the last record of this node's journal. */
  public Position journalEnd() {
    return new Position(lastEpoch, lastSequence);
  }
}
