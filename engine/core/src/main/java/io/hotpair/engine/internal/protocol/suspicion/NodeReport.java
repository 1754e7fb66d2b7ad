package io.hotpair.engine.internal.protocol.suspicion;

import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.internal.protocol.identity.Position;
import java.util.Arrays;

/**
 * What one heartbeat of a node says. Reusable: the watchdog copies what it keeps, so an adapter
 * fills the same object again and again. Not thread-safe.
 */
public final class NodeReport {
  private int nodeId;
  private NodeRole role = NodeRole.RECOVERING;
  private long incarnation;
  private long timestampNs;
  private long beat;
  private long version;
  private long epoch;
  private long lastEpoch;
  private long held;
  private long committed;
  private long applied;
  private long registerId;
  private long committedEpoch;
  private long forcedEpoch;
  private long forced;
  private long ownVersion;
  private long watchdogSilentNs;
  private int peerCount;
  private int[] peerIds = new int[8];
  private long[] peerSilentNs = new long[8];
  private long[] peerBeats = new long[8];

  /** Who speaks, in an incarnation above 0. Clears the peers. */
  public NodeReport from(int id, NodeRole as, long ofIncarnation) {
    nodeId = id;
    role = as;
    incarnation = ofIncarnation;
    peerCount = 0;
    return this;
  }

  /** Which heartbeat this is; the node's own monotonic clock orders those of one incarnation. */
  public NodeReport beat(long count, long sentNs) {
    beat = count;
    timestampNs = sentNs;
    return this;
  }

  /** The view that the node has adopted; both are 0 for none. */
  public NodeReport adopted(long ofVersion, long ofEpoch) {
    version = ofVersion;
    epoch = ofEpoch;
    return this;
  }

  /** The last record of its journal; both are 0 if it is empty. */
  public NodeReport journal(long epochOfLast, long last) {
    lastEpoch = epochOfLast;
    held = last;
    return this;
  }

  /** The highest sequence that it knows to be committed, and that its service has applied. */
  public NodeReport progress(long committedTo, long appliedTo) {
    committed = committedTo;
    applied = appliedTo;
    return this;
  }

  /**
   * Which register it follows, and the last view that its directory keeps on its disk, 0 for none.
   */
  public NodeReport follows(long ofRegister, long versionKept) {
    registerId = ofRegister;
    ownVersion = versionKept;
    return this;
  }

  /** How long the node had received nothing from the watchdog when it sent this. */
  public NodeReport watchdogSilent(long silentNs) {
    watchdogSilentNs = silentNs;
    return this;
  }

  /** What its disk has of what is committed; sequence 0 for nothing. */
  public NodeReport forced(long epochOfCommitted, long epochOfForced, long forcedTo) {
    committedEpoch = epochOfCommitted;
    forcedEpoch = epochOfForced;
    forced = forcedTo;
    return this;
  }

  /**
   * How long ago, at the moment of sending, the node last heard a peer, and which heartbeat of its
   * latest incarnation; 0 for none.
   */
  public NodeReport addPeer(int peerId, long silentNs, long heardBeat) {
    if (peerCount == peerIds.length) {
      peerIds = Arrays.copyOf(peerIds, 2 * peerCount);
      peerSilentNs = Arrays.copyOf(peerSilentNs, 2 * peerCount);
      peerBeats = Arrays.copyOf(peerBeats, 2 * peerCount);
    }
    peerIds[peerCount] = peerId;
    peerSilentNs[peerCount] = silentNs;
    peerBeats[peerCount++] = heardBeat;
    return this;
  }

  /** Takes over all that another report says. */
  public void copyFrom(NodeReport other) {
    from(other.nodeId, other.role, other.incarnation)
        .beat(other.beat, other.timestampNs)
        .adopted(other.version, other.epoch)
        .journal(other.lastEpoch, other.held)
        .progress(other.committed, other.applied)
        .follows(other.registerId, other.ownVersion)
        .watchdogSilent(other.watchdogSilentNs)
        .forced(other.committedEpoch, other.forcedEpoch, other.forced);
    for (int i = 0; i < other.peerCount; i++) {
      addPeer(other.peerIds[i], other.peerSilentNs[i], other.peerBeats[i]);
    }
  }

  /**
   * Compares where two journals end: by epoch first, then by sequence (P9). Below 0 if this one is
   * behind.
   */
  public int compareJournal(NodeReport other) {
    int byEpoch = Long.compare(lastEpoch, other.lastEpoch);
    return byEpoch != 0 ? byEpoch : Long.compare(held, other.held);
  }

  /**
   * How long the node had not heard a peer when it sent this; {@link Long#MAX_VALUE} if the report
   * says nothing of that peer.
   */
  public long peerSilentNs(int peerId) {
    int index = indexOf(peerId);
    return index < 0 ? Long.MAX_VALUE : peerSilentNs[index];
  }

  /**
   * The last heartbeat of a peer that the node had heard when it sent this; 0 if the report says
   * nothing of that peer.
   */
  public long peerBeat(int peerId) {
    int index = indexOf(peerId);
    return index < 0 ? 0 : peerBeats[index];
  }

  /** Whether the node was started with a peer among its nodes; else it does not hear that one. */
  public boolean knows(int peerId) {
    return indexOf(peerId) >= 0;
  }

  private int indexOf(int peerId) {
    for (int i = 0; i < peerCount; i++) {
      if (peerIds[i] == peerId) {
        return i;
      }
    }
    return -1;
  }

  public long watchdogSilentNs() {
    return watchdogSilentNs;
  }

  public int nodeId() {
    return nodeId;
  }

  public NodeRole role() {
    return role;
  }

  /** Incarnation of its process; 0 in a report that was never filled. */
  public long incarnation() {
    return incarnation;
  }

  /** The node's monotonic clock at the sending. */
  public long timestampNs() {
    return timestampNs;
  }

  /** How many heartbeats this incarnation has sent with this one. */
  public long beat() {
    return beat;
  }

  /** Version of the view that it has adopted, 0 for none. */
  public long version() {
    return version;
  }

  /** Epoch of that view. */
  public long epoch() {
    return epoch;
  }

  /** Epoch of the last record in its journal, 0 if it is empty. */
  public long lastEpoch() {
    return lastEpoch;
  }

  /** Sequence of the last record in its journal, 0 if it is empty. */
  public long held() {
    return held;
  }

  /** The highest sequence that it knows to be committed. */
  public long committed() {
    return committed;
  }

  /** The highest sequence that its service has applied. */
  public long applied() {
    return applied;
  }

  /** The register that it follows, 0 for none. */
  public long registerId() {
    return registerId;
  }

  /** Version of the last view that its directory keeps on its disk. */
  public long ownVersion() {
    return ownVersion;
  }

  /** Where its journal ends. */
  public Position journal() {
    return new Position(lastEpoch, held);
  }

  /** The last record that it knows to be committed. */
  public Position committedTo() {
    return new Position(committedEpoch, committed);
  }

  /** The last committed record that is on its disk. */
  public Position forcedTo() {
    return new Position(forcedEpoch, forced);
  }
}
