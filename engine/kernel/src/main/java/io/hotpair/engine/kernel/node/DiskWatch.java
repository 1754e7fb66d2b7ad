package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.node.membership.HeldPosition;
import io.hotpair.journal.Journal;

/**
 * Tells a hung disk from a slow one (D3). It times the node's own wait, so it also notices an fsync
 * thread that does not run. Used on the sequencing thread.
 */
final class DiskWatch {
  private final HeldPosition position;
  private final Journal journal;
  private final ViewChange views;
  private final long timeoutNs;
  private final Wait forJournal = new Wait();
  private final Wait forView = new Wait();
  private long fsynced;
  private boolean isHung;

  private static final class Wait {
    private boolean isUnderWay;
    private long sinceNs;

    /** Returns how long the wait has lasted without a break. */
    long elapsedNs(boolean isWaiting, long nowNs) {
      if (!isWaiting || !isUnderWay) {
        sinceNs = nowNs;
      }
      isUnderWay = isWaiting;
      return nowNs - sinceNs;
    }
  }

  DiskWatch(HeldPosition position, Journal journal, ViewChange views, long timeoutNs) {
    this.position = position;
    this.journal = journal;
    this.views = views;
    this.timeoutNs = timeoutNs;
  }

  /** Returns whether a hang has just begun. */
  boolean onTick(long nowNs) {
    boolean wasHung = isHung;
    boolean isSameFsync = position.fsynced() == fsynced;
    fsynced = position.fsynced();
    long journalNs =
        forJournal.elapsedNs(isSameFsync && position.durable() < journal.lastSequence(), nowNs);
    isHung = Math.max(journalNs, forView.elapsedNs(views.isAwaitingFsync(), nowNs)) > timeoutNs;
    return isHung && !wasHung;
  }

  /** Returns whether the node has waited for one fsync for longer than the timeout. */
  boolean isHung() {
    return isHung;
  }
}
