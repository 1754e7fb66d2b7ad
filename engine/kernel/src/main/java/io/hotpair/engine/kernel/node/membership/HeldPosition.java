package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.protocol.View;
import io.hotpair.journal.record.EpochTable;

/**
 * Decides how much of the journal counts. Another thread fsyncs it, so the journal can be longer
 * than what this node may acknowledge, report or commit (D3). Used on the sequencing thread.
 */
public final class HeldPosition {
  private final EpochTable epochs;
  private final Durability durability;
  private boolean isFsyncDue;
  private long fsynced;

  /** What was held when the view was installed. It may have been acknowledged from memory. */
  private long heldBeforeView;

  /** The end of the journal when the view was installed. */
  private long appendedBeforeView;

  /** The journal must be fsynced, as it is after it was opened. */
  HeldPosition(EpochTable epochs, Durability durability) {
    this.epochs = epochs;
    this.durability = durability;
    isFsyncDue = isAlwaysFsynced();
    fsynced = epochs.lastSequence();
  }

  void onView(View view, boolean isPrimary) {
    heldBeforeView = held();
    appendedBeforeView = epochs.lastSequence();
    isFsyncDue = durability.isForceDue(view, isPrimary);
  }

  void onFsynced(long sequence) {
    assert sequence >= fsynced && sequence <= epochs.lastSequence()
        : "an fsync covers appended records, and no fewer than the last";
    fsynced = sequence;
  }

  void onJournalTruncated(long lastSequence) {
    fsynced = Math.min(fsynced, lastSequence);
    heldBeforeView = Math.min(heldBeforeView, lastSequence);
    appendedBeforeView = Math.min(appendedBeforeView, lastSequence);
  }

  /** Returns whether a record counts only once it is fsynced, in the installed view. */
  public boolean isFsyncDue() {
    return isFsyncDue;
  }

  /** Returns whether an fsync is due in every view. */
  public boolean isAlwaysFsynced() {
    return durability == Durability.FORCED;
  }

  /** Returns the last record that an fsync has covered, in every durability mode. */
  public long fsynced() {
    return fsynced;
  }

  /** Returns the last record that is as durable as the installed view requires. */
  public long durable() {
    return isFsyncDue ? fsynced : epochs.lastSequence();
  }

  /** Returns the position that this node reports. Only a truncation lowers it. */
  public long held() {
    return Math.max(heldBeforeView, durable());
  }

  /** Returns the epoch of the {@link #held} record. */
  public long heldEpoch() {
    return epochs.epochOf(held());
  }

  /** Returns whether the records that preceded the view's installation are {@link #durable}. */
  public boolean isDurableUpToView() {
    return durable() >= appendedBeforeView;
  }
}
