package io.hotpair.engine.kernel.state;

/**
 * The newest snapshot that a node has started from, and to whose state the journal alone may not
 * lead. Before rules version 7, a skip was stored only as a snapshot, which looks like any other
 * (R4). A snapshot also keeps the earlier results when an operator accepts a changed service (S9).
 *
 * @param sequence the snapshot's last record, or 0 if there is no baseline
 */
public record Baseline(long sequence, long digest) {
  public static final Baseline NONE = new Baseline(0, 0);

  /** Returns the error for a replay that does not reach this baseline. It starts a repair. */
  public CorruptSnapshotException notReached(String finding, Throwable cause) {
    return new CorruptSnapshotException(
        "this node has no intact snapshot of record "
            + sequence
            + " or later, and its journal does not lead to that state: "
            + finding
            + ". An earlier release may have stored a skip only in that snapshot, or the service"
            + " has changed since",
        cause);
  }
}
