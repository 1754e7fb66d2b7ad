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

  private long tickedNs;

  private static final class Wait {
    private boolean isUnderWay;
    private long waitedNs;

    /** Returns how long the wait has lasted without a break. */
    long elapsedNs(boolean isWaiting, long stepNs) {
      waitedNs = isWaiting && isUnderWay ? waitedNs + stepNs : 0;
      isUnderWay = isWaiting;
      return waitedNs;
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
    // A pause of the whole process stops the fsync thread too, and says nothing about the disk.
    long stepNs = Math.min(nowNs - tickedNs, timeoutNs / 4);
    tickedNs = nowNs;
    boolean isSameFsync = position.fsynced() == fsynced;
    fsynced = position.fsynced();
    long journalNs =
        forJournal.elapsedNs(isSameFsync && position.durable() < journal.lastSequence(), stepNs);
    isHung = Math.max(journalNs, forView.elapsedNs(views.isAwaitingFsync(), stepNs)) > timeoutNs;
    return isHung && !wasHung;
  }

  /** Returns whether the node has waited for one fsync for longer than the timeout. */
  boolean isHung() {
    return isHung;
  }
}
