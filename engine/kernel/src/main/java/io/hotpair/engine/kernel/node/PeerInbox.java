package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.model.NodeIds;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.node.catchup.CatchUp;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.membership.ViewRelay;
import io.hotpair.engine.kernel.node.pipeline.DigestComparison;
import io.hotpair.engine.kernel.node.pipeline.Pipeline;
import io.hotpair.engine.kernel.node.ports.SnapshotChunk;
import io.hotpair.journal.record.RecordFlyweight;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Passes each message from another node to the part of this node that handles it. Used on the
 * sequencing thread.
 */
public final class PeerInbox {
  private final ReplicaProtocol protocol;
  private final Pipeline pipeline;
  private final CatchUp catchUp;
  private final JournalAligner aligner;
  private final SkipExchange skips;
  private final ViewChange views;
  private final DigestComparison comparison;
  private final @Nullable ViewRelay viewRelay;
  private long partialBytes;

  PeerInbox(
      ReplicaProtocol protocol,
      Pipeline pipeline,
      CatchUp catchUp,
      JournalAligner aligner,
      SkipExchange skips,
      ViewChange views,
      DigestComparison comparison,
      @Nullable ViewRelay viewRelay) {
    this.protocol = protocol;
    this.pipeline = pipeline;
    this.catchUp = catchUp;
    this.aligner = aligner;
    this.skips = skips;
    this.views = views;
    this.comparison = comparison;
    this.viewRelay = viewRelay;
  }

  /** Handles a peer's ack, which carries its append position and its commit position. */
  public void onAck(
      int fromId, long fromIncarnation, long epoch, long held, long committed, long nowNs) {
    if (NodeIds.isValid(fromId)) {
      protocol.onAck(fromId, fromIncarnation, epoch, held, committed, nowNs);
      catchUp.onAck(fromId, epoch, held);
    }
  }

  /** Handles a peer's append position, which is ahead of its ack during an fsync (D3). */
  void onAppended(int fromId, long fromIncarnation, long epoch, long sequence) {
    if (NodeIds.isValid(fromId)) {
      protocol.onAppended(fromId, fromIncarnation, epoch, sequence);
    }
  }

  /**
   * Notes that a peer is alive. Call this for a message that carries no append position for the
   * current epoch.
   */
  public void onHeard(int fromId, long fromIncarnation, long nowNs) {
    if (NodeIds.isValid(fromId)) {
      protocol.peers().onHeard(fromId, fromIncarnation, nowNs);
    }
  }

  /**
   * Handles an observer's append position, which is no ack (P12) but shows that its catch-up has
   * ended.
   */
  void onObserverAt(int fromId, long lastEpoch, long held) {
    if (NodeIds.isValid(fromId)) {
      catchUp.onAck(fromId, lastEpoch, held);
    }
  }

  /** Handles a peer's report that it has forced durability (D1). */
  public void onForced(int fromId, long fromIncarnation) {
    if (NodeIds.isValid(fromId)) {
      protocol.forced().onReport(fromId, fromIncarnation);
    }
  }

  /** Handles a peer's heartbeat, which carries the version of the peer's installed view. */
  void onBeat(int fromId, long fromIncarnation, long beat, long version, long nowNs) {
    protocol.peers().onBeat(fromId, fromIncarnation, beat, version);
    if (viewRelay != null && !protocol.isOutside()) {
      viewRelay.onHeartbeat(fromId, fromIncarnation, version, nowNs);
    }
  }

  /** Handles a number from a peer's heartbeat that changes while that peer's join advances. */
  void onWork(int fromId, long work) {
    catchUp.onHeartbeat(fromId, work);
  }

  /**
   * Compares a peer's digest with this node's digest. Returns the sequence at which this node's
   * state differs from the primary's, or 0 if there is no known difference. If the result is not 0,
   * this node must stop serving.
   */
  public long onDigest(int fromId, long lastEpoch, long sequence, long digest) {
    // A changed service must stop with its replay's mismatch, which names the remedies (S9).
    return pipeline.isReplayUnconfirmed()
        ? 0
        : comparison.onDigest(fromId, lastEpoch, sequence, digest);
  }

  /** Handles an infrequent control message from a peer. */
  public void on(PeerMessage message) {
    if (message instanceof PeerMessage.AlignRequest request) {
      aligner.onRequest(request);
    } else if (message instanceof PeerMessage.AlignReply reply) {
      aligner.onReply(reply);
    } else if (message instanceof PeerMessage.Ready ready) {
      views.switchoverDelay().onReady(ready);
    } else if (message instanceof PeerMessage.Stopped stopped) {
      views.switchoverDelay().onStopped(stopped);
    } else {
      catchUp.on(message);
    }
  }

  /** Handles a chunk of the snapshot that the primary is sending to this node. */
  public void onSnapshotPiece(long epoch, SnapshotChunk chunk) {
    catchUp.onSnapshotPiece(epoch, chunk);
  }

  /**
   * Handles a record from the live stream. Returns false if there is no room, in which case the
   * caller must retry with the same record.
   */
  public boolean onLiveRecord(DirectBuffer buffer, int offset, int length) {
    return skips.isPending() || pipeline.onLiveRecord(buffer, offset, length);
  }

  /**
   * Handles a record or a batch from the primary's journal, or a record from its output log.
   * Returns false if there is no room, in which case the caller must retry with the same record.
   */
  public boolean onCatchUpRecord(long epoch, DirectBuffer buffer, int offset, int length) {
    if (RecordFlyweight.isOutput(buffer, offset, length)) {
      catchUp.onOutput(epoch, buffer, offset, length);
      return true;
    }
    return pipeline.onCatchUpRecord(epoch, buffer, offset, length);
  }

  /** Notes a fragment of a long live record. */
  public void onPartialRecord(int length) {
    partialBytes += length;
  }

  /**
   * Returns a count that grows with the bytes of accepted records, and of their early fragments.
   */
  public long receivedBytes() {
    return pipeline.receivedBytes() + partialBytes;
  }
}
