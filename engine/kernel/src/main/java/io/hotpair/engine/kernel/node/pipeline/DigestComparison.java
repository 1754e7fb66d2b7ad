package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ports.NodeEvents;
import io.hotpair.engine.kernel.state.LossEpoch;

/**
 * Compares this node's digests with those of its peers at the same sequence. Used on the sequencing
 * thread.
 *
 * <p>A heartbeat carries only the sender's latest digest. A lagging node receives each digest
 * before it has applied the corresponding record, so it cannot compare the digest on arrival. This
 * class therefore saves one such digest until this node has applied the record. The saved digest is
 * discarded if the view changes, because the record at that sequence may then be different.
 */
public final class DigestComparison {
  private final DigestLog digests;
  private final ReplicaProtocol protocol;
  private final LossEpoch lossEpoch;
  private final NodeEvents events;
  private long agreedAt;
  private long divergedAt;
  private int aheadFromId;
  private long aheadAt;
  private long aheadDigest;
  private long aheadViewVersion;

  public DigestComparison(
      DigestLog digests, ReplicaProtocol protocol, LossEpoch lossEpoch, NodeEvents events) {
    this.digests = digests;
    this.lossEpoch = lossEpoch;
    this.protocol = protocol;
    this.events = events;
  }

  /**
   * Compares the digest in a peer's heartbeat with this node's digest. Returns the sequence at
   * which this node's state differs from the primary's, or 0 if there is no known difference. If
   * the result is not 0, this node must leave the view.
   *
   * @param lastEpoch the epoch of the last record in the peer's journal
   */
  public long onDigest(int fromId, long lastEpoch, long sequence, long digest) {
    if (!protocol.sharesHistoryWith(lastEpoch)) {
      // One side may have applied records that the cluster has lost. That is no fault of the
      // service, and the alignment takes those records from that side (P6).
      return 0;
    }
    long differsAt = compareAhead();
    return differsAt != 0 ? differsAt : compare(fromId, sequence, digest);
  }

  private long compareAhead() {
    if (aheadAt == 0 || aheadAt > digests.lastSequence()) {
      return 0;
    }
    long sequence = aheadAt;
    aheadAt = 0;
    return aheadViewVersion == protocol.view().version()
        ? compare(aheadFromId, sequence, aheadDigest)
        : 0;
  }

  private long compare(int fromId, long sequence, long digest) {
    if (sequence == 0 || digest == DigestLog.NONE) { // the peer has just replaced that digest
      return 0;
    }
    if (sequence > digests.lastSequence()) {
      keepAhead(fromId, sequence, digest);
      return 0;
    }
    long own = digests.digest(sequence);
    if (own == DigestLog.NONE) {
      return 0;
    }
    if (own == digest) {
      agreedAt = Math.max(agreedAt, sequence);
      // The epoch's first record may report the accepted results, so it must have been applied.
      if (fromId == protocol.view().primaryId() && protocol.isInViewsEpoch(sequence)) {
        lossEpoch.onPrimaryAgrees(sequence);
      }
      return 0;
    }
    if (sequence != divergedAt) {
      divergedAt = sequence;
      events.onDivergence(agreedAt, sequence, own, fromId, digest);
    }
    boolean mustLeave =
        fromId == protocol.view().primaryId() && protocol.role() != NodeRole.PRIMARY;
    return mustLeave ? sequence : 0;
  }

  private void keepAhead(int fromId, long sequence, long digest) {
    long viewVersion = protocol.view().version();
    if (aheadAt == 0 || aheadViewVersion != viewVersion) {
      aheadFromId = fromId;
      aheadAt = sequence;
      aheadDigest = digest;
      aheadViewVersion = viewVersion;
    }
  }
}
