package io.hotpair.engine.kernel.model;

import io.hotpair.engine.protocol.Member;

/**
 * An infrequent control message from a replica to another replica or to the watchdog. Records and
 * acks are not {@code PeerMessage}s: they are frequent, so they are passed as method arguments
 * without allocation. A message between a standby and its primary carries an epoch, and is valid
 * only if both nodes have installed a view with that epoch.
 */
public sealed interface PeerMessage {
  /** The recipient id that denotes the watchdog. */
  int WATCHDOG = -1;

  /** Returns the recipient's node id, or {@link #WATCHDOG}. */
  int toId();

  /**
   * Returns whether the message is addressed to the given process. A response is valid only for the
   * incarnation that sent the request.
   */
  default boolean isFor(Member node) {
    return toId() == node.nodeId();
  }

  /**
   * A standby's request for the point at which its journal diverges from the primary's journal
   * (P6). It carries the position of the standby's last record.
   *
   * @param skipIndex the row of the primary's skip table that the standby needs next
   */
  record AlignRequest(
      Member from, int toId, long epoch, long lastEpoch, long lastSequence, int skipIndex)
      implements PeerMessage {}

  /**
   * The primary's response to an {@link AlignRequest}. An unsolicited reply reports only how far
   * back the primary's journal reaches.
   *
   * @param askedEpoch the last epoch given in the request
   * @param askedSequence the last sequence number given in the request
   * @param prefixEpoch the primary's highest epoch that does not exceed {@code askedEpoch}, or 0 if
   *     there is none
   * @param prefixEnd the last sequence number of {@code prefixEpoch} in the primary's journal
   * @param firstSequence the first record in the primary's journal; a standby that lacks earlier
   *     records needs a snapshot (P8 a)
   */
  record AlignReply(
      int fromId,
      Member to,
      long epoch,
      long askedEpoch,
      long askedSequence,
      long prefixEpoch,
      long prefixEnd,
      long firstSequence,
      SkipRow skips)
      implements PeerMessage {

    /** Returns this reply with a row of the primary's skip table. */
    public AlignReply with(SkipRow row) {
      return new AlignReply(
          fromId, to, epoch, askedEpoch, askedSequence, prefixEpoch, prefixEnd, firstSequence, row);
    }

    @Override
    public int toId() {
      return to.nodeId();
    }

    @Override
    public boolean isFor(Member node) {
      return to.equals(node);
    }
  }

  /**
   * A standby's request for records from the primary's journal (P8 a). The range runs from the
   * first record needed to the last record that the standby has room for. An empty range ends the
   * previous request.
   */
  record CatchUpRequest(Member from, int toId, long epoch, long fromSequence, long toSequence)
      implements PeerMessage {}

  /**
   * A joining replica's request for the outputs that precede the snapshot it is about to install
   * (O4). The range covers as many output log records as the replica has room for.
   */
  record OutputsRequest(Member from, int toId, long epoch, long fromPosition, long toPosition)
      implements PeerMessage {}

  /**
   * The primary's response when its output log starts after the requested position. The earlier
   * outputs are no longer available from any node.
   */
  record OutputsReply(int fromId, Member to, long epoch, long firstPosition)
      implements PeerMessage {
    @Override
    public int toId() {
      return to.nodeId();
    }

    @Override
    public boolean isFor(Member node) {
      return to.equals(node);
    }
  }

  /**
   * A switchover message from the next primary. It reports that the sender has received the new
   * view, and is waiting for the current primary to stop (P11).
   */
  record Ready(int fromId, int toId, long epoch) implements PeerMessage {}

  /**
   * A switchover message from the former primary. It reports that the sender has assigned its last
   * sequence number, so the next primary can start its epoch (P11).
   */
  record Stopped(int fromId, int toId, long epoch, long lastSequence) implements PeerMessage {}

  /**
   * A joining replica's request for a snapshot, or for more of a snapshot (P8 a).
   *
   * @param snapshotSequence identifies the snapshot that the replica has partly received, or 0 if
   *     there is none
   * @param offset the first byte requested
   * @param endOffset the exclusive end of the range that the replica has room for
   */
  record SnapshotRequest(
      Member from, int toId, long epoch, long snapshotSequence, long offset, long endOffset)
      implements PeerMessage {}

  /**
   * The primary's request to the watchdog to add a joining replica to the view. The primary sends
   * it once that replica has appended its Admit record (P8 c).
   *
   * @param version the version of the primary's installed view
   */
  record AdmitRequest(Member from, long version, Member newcomer) implements PeerMessage {
    @Override
    public int toId() {
      return WATCHDOG;
    }
  }
}
