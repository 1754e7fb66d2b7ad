package io.hotpair.engine.kernel.watchdog.suspicion;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.protocol.Member;
import java.util.Arrays;

/**
 * The content of one heartbeat. The watchdog copies what it retains, so a caller can reuse one
 * instance. Not thread-safe.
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
  private long appended;
  private long complete;
  private boolean isLeaving;
  private long committed;
  private long applied;
  private long registerId;
  private long committedEpoch;
  private long forcedEpoch;
  private long forced;
  private long ownVersion;
  private long watchdogSilentNs;
  private int receivedBytes;
  private Timeline timeline = Timeline.ROOT;
  private int peerCount;
  private int[] peerIds = new int[8];
  private long[] peerSilentNs = new long[8];
  private long[] peerBeats = new long[8];

  /**
   * Sets the sending node's id, role and incarnation, and clears the list of peers. The incarnation
   * must be positive.
   */
  public NodeReport from(int id, NodeRole as, long ofIncarnation) {
    nodeId = id;
    role = as;
    incarnation = ofIncarnation;
    peerCount = 0;
    return this;
  }

  /**
   * Sets the heartbeat's number and its send time. The node's monotonic clock orders the heartbeats
   * of one incarnation.
   */
  public NodeReport beat(long count, long sentNs) {
    beat = count;
    timestampNs = sentNs;
    return this;
  }

  /** Sets the version and epoch of the node's installed view. Both are 0 if it has none. */
  public NodeReport adopted(long ofVersion, long ofEpoch) {
    version = ofVersion;
    epoch = ofEpoch;
    return this;
  }

  /**
   * Sets the epoch and sequence number of the last record that the node holds. Both are 0 if the
   * journal is empty.
   */
  public NodeReport journal(long epochOfLast, long last) {
    lastEpoch = epochOfLast;
    held = last;
    return this;
  }

  /** Sets the last record in the node's journal, which may wait for its fsync. */
  public NodeReport appended(long last) {
    appended = last;
    return this;
  }

  /** Returns how far the node has received. Release 0.5.0 reports only what it holds. */
  long appended() {
    return Math.max(held, appended);
  }

  /** Sets the earlier process of this directory that has fsynced all that it acknowledged (H2). */
  public NodeReport complete(long ofIncarnation) {
    complete = ofIncarnation;
    return this;
  }

  /** Returns whether the node's journal has all that a member had acknowledged. */
  public boolean vouchesFor(Member member) {
    return complete == member.incarnation();
  }

  /** Sets whether the node asks for a view without it (S10). */
  public NodeReport leaving(boolean value) {
    isLeaving = value;
    return this;
  }

  public boolean isLeaving() {
    return isLeaving;
  }

  /** Sets the highest sequence numbers that the node knows to be committed and has applied. */
  public NodeReport progress(long committedTo, long appliedTo) {
    committed = committedTo;
    applied = appliedTo;
    return this;
  }

  /**
   * Sets the id of the register whose views the node accepts, and the version of the last view
   * stored on the node's disk. For both arguments, 0 means none.
   */
  public NodeReport follows(long ofRegister, long versionKept) {
    registerId = ofRegister;
    ownVersion = versionKept;
    return this;
  }

  /** Sets the timeline of the node's stored view. */
  public NodeReport timeline(Timeline stored) {
    timeline = stored;
    return this;
  }

  /** Sets the bytes of records that the node has accepted, modulo 2^31. Negative means unknown. */
  public NodeReport received(int bytes) {
    receivedBytes = bytes;
    return this;
  }

  int receivedBytes() {
    return receivedBytes;
  }

  public Timeline timeline() {
    return timeline;
  }

  /** Sets how long the node had received nothing from the watchdog when it sent this heartbeat. */
  public NodeReport watchdogSilent(long silentNs) {
    watchdogSilentNs = silentNs;
    return this;
  }

  /**
   * Sets the epoch of the last committed record, and the position of the last committed record that
   * is fsynced. A {@code forcedTo} of 0 means none.
   */
  public NodeReport forced(long epochOfCommitted, long epochOfForced, long forcedTo) {
    committedEpoch = epochOfCommitted;
    forcedEpoch = epochOfForced;
    forced = forcedTo;
    return this;
  }

  /**
   * Adds what the node has received from a peer.
   *
   * @param silentNs how long the peer had been silent when this heartbeat was sent
   * @param heardBeat the number of the last heartbeat from the peer's latest incarnation, or 0 if
   *     there is none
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

  /** Copies all fields from another report. */
  public void copyFrom(NodeReport other) {
    from(other.nodeId, other.role, other.incarnation)
        .beat(other.beat, other.timestampNs)
        .adopted(other.version, other.epoch)
        .journal(other.lastEpoch, other.held)
        .appended(other.appended)
        .complete(other.complete)
        .leaving(other.isLeaving)
        .progress(other.committed, other.applied)
        .follows(other.registerId, other.ownVersion)
        .timeline(other.timeline)
        .watchdogSilent(other.watchdogSilentNs)
        .received(other.receivedBytes)
        .forced(other.committedEpoch, other.forcedEpoch, other.forced);
    for (int i = 0; i < other.peerCount; i++) {
      addPeer(other.peerIds[i], other.peerSilentNs[i], other.peerBeats[i]);
    }
  }

  /**
   * Compares the ends of two journals by epoch, then by sequence number (P9). The result is
   * negative if this journal is behind.
   */
  public int compareJournal(NodeReport other) {
    int byEpoch = Long.compare(lastEpoch, other.lastEpoch);
    return byEpoch != 0 ? byEpoch : Long.compare(held, other.held);
  }

  /**
   * Returns how long a peer had been silent when the node sent this heartbeat, or {@link
   * Long#MAX_VALUE} if the report does not list the peer.
   */
  public long peerSilentNs(int peerId) {
    int index = indexOf(peerId);
    return index < 0 ? Long.MAX_VALUE : peerSilentNs[index];
  }

  /**
   * Returns the number of the last heartbeat that the node had received from a peer, or 0 if the
   * report does not list the peer.
   */
  public long peerBeat(int peerId) {
    int index = indexOf(peerId);
    return index < 0 ? 0 : peerBeats[index];
  }

  /**
   * Returns whether the sending node's settings list the peer. A node ignores any peer that its
   * settings do not list.
   */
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

  /** Returns the sender's incarnation, or 0 if this report has never been filled. */
  public long incarnation() {
    return incarnation;
  }

  /** Returns the send time on the node's monotonic clock. */
  public long timestampNs() {
    return timestampNs;
  }

  /** Returns the number of heartbeats that this incarnation has sent, including this one. */
  public long beat() {
    return beat;
  }

  /** Returns the version of the node's installed view, or 0 if it has none. */
  public long version() {
    return version;
  }

  /** Returns the epoch of the node's installed view. */
  public long epoch() {
    return epoch;
  }

  /** Returns the epoch of the last record in the node's journal, or 0 if the journal is empty. */
  public long lastEpoch() {
    return lastEpoch;
  }

  /** Returns the node's append position, or 0 if its journal is empty. */
  public long held() {
    return held;
  }

  /** Returns the highest sequence number that the node knows to be committed. */
  public long committed() {
    return committed;
  }

  /** Returns the highest sequence number that the node's service has applied. */
  public long applied() {
    return applied;
  }

  /** Returns the id of the register that the node follows, or 0 if there is none. */
  public long registerId() {
    return registerId;
  }

  /** Returns the version of the last view stored on the node's disk. */
  public long ownVersion() {
    return ownVersion;
  }

  /** Returns the position of the last record in the node's journal. */
  public Position journal() {
    return new Position(lastEpoch, held);
  }

  /** Returns the position of the last record that the node knows to be committed. */
  public Position committedTo() {
    return new Position(committedEpoch, committed);
  }

  /** Returns the position of the last committed record that the node has fsynced. */
  public Position forcedTo() {
    return new Position(forcedEpoch, forced);
  }
}
