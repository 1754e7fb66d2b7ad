package io.hotpair.engine.kernel.state;

import org.jspecify.annotations.NullMarked;

/**
 * The epoch of a history's last loss, under which no output number recurs (O11). It is part of the
 * replicated state, which only the apply thread changes.
 */
@NullMarked
public final class LossEpoch {
  private volatile long applied;

  /** The epoch of the last record that could have reported a loss. */
  private volatile long checkedUpTo;

  private volatile long announced;

  /** Notes the loss epoch of a view, before that view can commit a record. Thread-safe. */
  public void announce(long lossEpoch) {
    announced = lossEpoch;
  }

  /**
   * Returns the value for subscribers, or 0 if it is unknown. A forced promotion can commit records
   * that the lost history had replaced, and they precede the report of the loss. Thread-safe.
   */
  public long stated() {
    long checked = checkedUpTo;
    long value = applied;
    return announced > Math.max(checked, value) ? 0 : value;
  }

  /** Handles an EPOCH_START or RULES record, under rules that report losses. */
  void onRecord(long epoch, long reported) {
    if (reported != LossField.NONE) {
      applied = reported;
    } else if (applied == 0) {
      // Earlier rules report no loss, so rival histories may each reach these rules.
      applied = epoch;
    }
    checkedUpTo = epoch;
  }

  long applied() {
    return applied;
  }

  void restore(long value) {
    checkedUpTo = 0;
    applied = value;
  }
}
