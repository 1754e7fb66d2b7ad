package io.hotpair.engine.kernel.state;

import org.jspecify.annotations.Nullable;

/**
 * The epoch of a history's last loss, under which no output number recurs (O11). It is part of the
 * replicated state, which only the apply thread changes.
 */
public final class LossEpoch {
  private volatile long applied;

  /** The loss epoch before the last loss, or 0 if the rules of that loss did not keep it. */
  private long previous;

  /** The epoch of the last record that could have reported a loss. */
  private volatile long checkedUpTo;

  private volatile long announced;
  private volatile long awaited;
  private volatile @Nullable Replaced replaced;

  /** The records of all reported replacements. */
  private ReplacedRecords reported = ReplacedRecords.NONE;

  /** See {@link #onResultsReplaced}. */
  private record Replaced(long matchedTo, long sequence, long lastEpoch) {}

  /** Notes the loss epoch of a view, before that view can commit a record. Thread-safe. */
  public void announce(long lossEpoch) {
    announced = lossEpoch;
  }

  /**
   * Notes the journal's last epoch when this node begins to serve. That epoch's start may report
   * that the outputs before it have been replaced (S9). Thread-safe.
   */
  public void awaitStartOf(long epoch) {
    awaited = epoch;
  }

  /**
   * Returns the value for subscribers, or 0 if it is unknown. A forced promotion can commit records
   * that the lost history had replaced, and they precede the report of the loss. Thread-safe.
   */
  public long stated() {
    long checked = checkedUpTo;
    long value = applied;
    boolean isBehind = announced > Math.max(checked, value) || awaited > checked;
    return isBehind || isReplacementUnreported() ? 0 : value;
  }

  /**
   * Notes that an operator has accepted other results (S9), which must not appear under any earlier
   * loss epoch. Call this before the node's threads start.
   *
   * @param matchedTo the last record up to which the results are known to be unchanged.
   * @param sequence the record at which the replay has differed.
   * @param lastEpoch the epoch of the journal's last record.
   */
  public void onResultsReplaced(long matchedTo, long sequence, long lastEpoch) {
    replaced = new Replaced(matchedTo, sequence, lastEpoch);
  }

  /** Notes that the primary has this node's results up to a record, so they are not new. */
  public void onPrimaryAgrees(long sequence) {
    Replaced own = replaced;
    if (own != null && sequence >= own.sequence()) {
      replaced = null;
    }
  }

  /** Returns whether this node must report a loss if it becomes the primary. Thread-safe. */
  public boolean isReplacementUnreported() {
    return firstUnreported() != 0;
  }

  /** Returns the first record that such a report must name as replaced, or 0. Thread-safe. */
  public long firstUnreported() {
    Replaced own = replaced;
    return own != null && applied <= own.lastEpoch() ? own.matchedTo() + 1 : 0;
  }

  /** Returns whether outputs may be replaced although {@link #replaced} does not show that yet. */
  public boolean isReplacementPossible() {
    return awaited > checkedUpTo || isReplacementUnreported();
  }

  public ReplacedRecords replaced() {
    return reported;
  }

  void replaced(ReplacedRecords records) {
    reported = records;
  }

  /** Handles an EPOCH_START or RULES record, under rules that report losses. */
  void onRecord(long epoch, long reported) {
    if (reported != 0) {
      applied = reported;
    } else if (applied == 0) {
      // Earlier rules report no loss, so rival histories may each reach these rules.
      applied = epoch;
    }
    checkedUpTo = epoch;
  }

  /** Notes the epoch of a restored snapshot, which covers every report up to that epoch's start. */
  public void onRestored(long epoch) {
    checkedUpTo = epoch;
  }

  public long applied() {
    return applied;
  }

  public long previous() {
    return previous;
  }

  void previous(long epoch) {
    previous = epoch;
  }

  void restore(long value) {
    previous = 0;
    reported = ReplacedRecords.NONE;
    checkedUpTo = 0;
    applied = value;
  }
}
