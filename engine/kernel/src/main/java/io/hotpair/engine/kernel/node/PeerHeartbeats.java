package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.node.membership.PeerTable;

/**
 * Decides what a peer's heartbeat proves: that the peer is alive, that it has appended records, or
 * that this node has diverged. Used on the sequencing thread.
 */
public final class PeerHeartbeats {
  private final Node node;
  private final PeerInbox inbox;
  private final ClockReports clocks;
  private final DivergenceHandler onDivergence;

  /** Stops this node when its state differs from the primary's. */
  @FunctionalInterface
  public interface DivergenceHandler {
    void onDivergence(int primaryId, long sequence);
  }

  /** Receives the wall clocks that count toward the cluster's time. */
  @FunctionalInterface
  public interface ClockReports {
    void onHeard(int nodeId, long hostTimeNs);
  }

  /** A heartbeat's fields, as the wire schema describes them. The caller reuses one instance. */
  public static final class Heartbeat {
    public int nodeId;
    public long incarnation;
    public boolean isObserver;
    public Timeline timeline = Timeline.ROOT;
    public long beat;
    public long version;
    public long epoch;
    public long lastEpoch;
    public long forcedEpoch;
    public long held;
    public long appended;
    public long committed;
    public long applied;
    public long restored;
    public int hotpairRules;
    public int serviceRules;
    public long probe;
    public long probationNs;
    public long hostTimeNs;
    public long digestSequence;
    public long digest;
  }

  public PeerHeartbeats(Node node, ClockReports clocks, DivergenceHandler onDivergence) {
    this.node = node;
    inbox = node.peerInbox();
    this.clocks = clocks;
    this.onDivergence = onDivergence;
  }

  public void onHeartbeat(Heartbeat peer, long nowNs) {
    if (peer.isObserver || node.timeline().onPeer(peer.timeline, peer.forcedEpoch)) {
      notePosition(peer, nowNs);
      noteProgress(peer);
      compareDigests(peer);
    } else if (peer.timeline.descendsFrom(node.timeline().stored())) {
      // The sender is reachable, and may be the primary of the next view.
      inbox.onHeard(peer.nodeId, peer.incarnation, nowNs);
    }
  }

  /** A journal that ends in an earlier epoch may differ from the primary's, and is no ack (P6). */
  private void notePosition(Heartbeat peer, long nowNs) {
    if (peer.epoch > 0 && peer.epoch == peer.lastEpoch) {
      inbox.onAck(peer.nodeId, peer.incarnation, peer.epoch, peer.held, peer.committed, nowNs);
      inbox.onAppended(peer.nodeId, peer.incarnation, peer.epoch, peer.appended);
    } else {
      inbox.onHeard(peer.nodeId, peer.incarnation, nowNs);
    }
    if (peer.isObserver) {
      inbox.onObserverAt(peer.nodeId, peer.lastEpoch, peer.held);
    }
    inbox.onBeat(peer.nodeId, peer.incarnation, peer.beat, peer.version, nowNs);
  }

  private void noteProgress(Heartbeat peer) {
    PeerTable peers = node.protocol().peers();
    peers.onApplied(peer.nodeId, peer.incarnation, peer.applied, peer.committed);
    inbox.onWork(peer.nodeId, peer.appended + peer.applied + peer.restored);
    peers.onRules(peer.nodeId, peer.incarnation, peer.hotpairRules, peer.serviceRules);
    peers.onEcho(peer.nodeId, peer.incarnation, peer.probe, peer.probationNs);
    if (peers.incarnation(peer.nodeId) == peer.incarnation && !peer.isObserver) {
      clocks.onHeard(peer.nodeId, peer.hostTimeNs);
    }
  }

  private void compareDigests(Heartbeat peer) {
    long differsAt = inbox.onDigest(peer.nodeId, peer.lastEpoch, peer.digestSequence, peer.digest);
    if (differsAt != 0) {
      // The sender may be another standby, if a saved digest of the primary was compared.
      onDivergence.onDivergence(node.protocol().view().primaryId(), differsAt);
    }
  }
}
