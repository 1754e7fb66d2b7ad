package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.journal.Journal;

/**
 * Decides when a primary releases its appended records, both to the standbys and to its own fsync,
 * if the fsyncs overlap (D1). A group leaves when the previous one is committed, so all nodes fsync
 * the same records at the same time. A record that left sooner would only wait for a standby's
 * current fsync, and would cost further datagrams and fsyncs. Used on the sequencing thread.
 */
final class GroupCommit {
  /** A late standby must not stop the stream, in which only a later datagram reveals a lost one. */
  private static final long STANDBYS_NS = 1_000_000;

  private final ReplicaProtocol protocol;
  private final Journal journal;
  private final JournalFsyncs fsyncs;
  private final Limit fullGroup;
  private long released;

  /** The last time at which the primary's own fsync of the released records was under way. */
  private long fsyncingNs;

  GroupCommit(ReplicaProtocol protocol, Journal journal, JournalFsyncs fsyncs, Limit fullGroup) {
    this.protocol = protocol;
    this.journal = journal;
    this.fsyncs = fsyncs;
    this.fullGroup = fullGroup;
    released = journal.lastSequence();
  }

  /** Releases the waiting records if that is due. Returns 1 if it has, or else 0. */
  int poll(long nowNs) {
    if (protocol.position().fsynced() < released) {
      fsyncingNs = nowNs;
    }
    boolean isDue =
        isWaiting()
            && (protocol.committed() >= released
                || !protocol.mayOverlapFsyncs()
                || nowNs - fsyncingNs >= STANDBYS_NS
                || fullGroup.isReachedBy(journal.lastSequence() - released));
    if (!isDue) {
      return 0;
    }
    releaseAll();
    return 1;
  }

  /** Releases all appended records at once. Call this also after a truncation. */
  void releaseAll() {
    released = journal.lastSequence();
    protocol.onReleased(released);
    fsyncs.onAppended();
  }

  /** Returns whether appended records wait for the previous group. */
  boolean isWaiting() {
    return released < journal.lastSequence();
  }
}
