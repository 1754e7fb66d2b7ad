package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.node.ports.FsyncSettings;
import io.hotpair.journal.Journal;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Hands the journal's fsyncs to a thread of their own, so that the node keeps receiving, answering
 * and beating meanwhile (D3). One fsync covers whatever has been appended when it begins (T1).
 *
 * <p>A truncation lets sequence numbers repeat. The threads therefore exchange <em>tickets</em>,
 * which only rise. An fsync whose ticket precedes the last truncation counts for nothing.
 *
 * <p>The fsync thread calls {@link #fsync} and {@link #publish}. The sequencing thread calls the
 * rest.
 */
public final class JournalFsyncs {
  /** There was nothing to fsync, or no fsync has covered the journal since its truncation. */
  public static final long NOTHING = -1;

  private final Journal journal;
  private final FsyncSettings settings;
  private final AtomicLong appended;
  private final AtomicLong fsynced;

  /** The difference between a record's ticket and its sequence number. */
  private long offset;

  /** The ticket of the last truncation. */
  private long truncated;

  private long requested;
  private long requestedBytes;
  private long requestedNs;

  JournalFsyncs(Journal journal, FsyncSettings settings, long nowNs) {
    this.journal = journal;
    this.settings = settings;
    requested = journal.lastSequence();
    requestedNs = nowNs;
    appended = new AtomicLong(requested);
    fsynced = new AtomicLong(requested);
  }

  void onAppended() {
    appended.setRelease(journal.lastSequence() + offset);
  }

  /** Call this after the journal was truncated or replaced. */
  void onJournalTruncated() {
    truncated = appended.getPlain() + 1;
    offset = truncated - journal.lastSequence();
    appended.setRelease(truncated);
  }

  /** Returns the last record that the latest fsync has covered, or {@link #NOTHING}. */
  long covered() {
    long ticket = fsynced.getAcquire();
    return ticket < truncated ? NOTHING : ticket - offset;
  }

  /**
   * Returns whether the caller must wake the fsync thread, which then calls {@link #fsync} again.
   *
   * @param isAwaited whether the appended records count only once they are fsynced.
   */
  boolean takeRequest(boolean isAwaited, long nowNs) {
    long ticket = appended.getPlain();
    if (ticket == requested) {
      requestedNs = nowNs;
      return false;
    }
    long bytes = journal.appendedBytes();
    if (!isAwaited
        && !settings.isDue(nowNs - requestedNs, ticket - requested, bytes - requestedBytes)) {
      return false;
    }
    requested = ticket;
    requestedBytes = bytes;
    requestedNs = nowNs;
    return true;
  }

  /** Fsyncs the appended records. Returns the ticket to {@link #publish}, or {@link #NOTHING}. */
  public long fsync() {
    long ticket = pending();
    if (ticket != NOTHING) {
      journal.forceUpTo(journal.lastSequence());
    }
    return ticket;
  }

  /**
   * Returns the latest ticket, or {@link #NOTHING}. Only a warm-up publishes it without an fsync.
   */
  public long pending() {
    long ticket = appended.getAcquire();
    return ticket == fsynced.getPlain() ? NOTHING : ticket;
  }

  /** Lets the sequencing thread count an fsync that has ended. */
  public void publish(long ticket) {
    if (ticket != NOTHING) {
      assert ticket > fsynced.getPlain() : "each fsync covers more than the last";
      fsynced.setRelease(ticket);
    }
  }
}
