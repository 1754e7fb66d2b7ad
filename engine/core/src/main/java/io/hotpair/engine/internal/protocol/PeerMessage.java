package io.hotpair.engine.internal.protocol;

import io.hotpair.engine.protocol.Member;

/**
 * What a replica says to another one, or to the watchdog, now and then. Each message is one object
 * all the way from who says it to who hears it. Records and acks, of which there are many, are
 * calls instead and allocate nothing. A follower and its primary name the epoch of the view that
 * both must have.
 */
public sealed interface PeerMessage {
  /** In place of a node's id: the watchdog. */
  int WATCHDOG = -1;

  /** Whom it is for. */
  int toId();

  /**
   * Whether it is for this process: an answer is not for one that has started since it was asked.
   */
  default boolean isFor(Member node) {
    return toId() == node.nodeId();
  }

  /** A follower asks the primary where their journals part (P6), with its own last record. */
  record AlignRequest(Member from, int toId, long epoch, long lastEpoch, long lastSequence)
      implements PeerMessage {}

  /**
   * The primary's answer to it. With nothing asked it only says how far back its journal reaches.
   *
   * @param askedEpoch last epoch of the request.
   * @param askedSequence last sequence of the request.
   * @param prefixEpoch the primary's greatest epoch that is not above the one asked about; 0 for
   *     none.
   * @param prefixEnd last sequence of that epoch in the primary's journal.
   * @param firstSequence first record of the primary's journal: what is missing before it only a
   *     snapshot can bring (P8 a).
   */
  record AlignReply(
      int fromId,
      Member to,
      long epoch,
      long askedEpoch,
      long askedSequence,
      long prefixEpoch,
      long prefixEnd,
      long firstSequence)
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
   * A follower asks the primary for records out of its journal (P8 a): from the first one wanted to
   * the last one that there is room for.
   */
  record CatchUpRequest(Member from, int toId, long epoch, long fromSequence, long toSequence)
      implements PeerMessage {}

  /**
   * A follower that is about to take a snapshot asks for what the service said up to there (O4):
   * records of the output log, as far as there is room.
   */
  record OutputsRequest(Member from, int toId, long epoch, long fromPosition, long toPosition)
      implements PeerMessage {}

  /** The primary's output log begins behind what a follower asked for: nobody has more. */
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
   * The member that is to be primary, and to begin an epoch, has heard of it, and waits for the
   * present one to stop (P11).
   */
  record Ready(int fromId, int toId, long epoch) implements PeerMessage {}

  /**
   * The former primary has given out its last sequence, as another member is to begin an epoch
   * (P11).
   */
  record Stopped(int fromId, int toId, long epoch, long lastSequence) implements PeerMessage {}

  /**
   * A follower asks the primary for a snapshot, or for more of one (P8 a).
   *
   * @param snapshotSequence of the snapshot that the follower has a part of; 0 for none.
   * @param offset first byte wanted.
   * @param endOffset behind the last byte that there is room for.
   */
  record SnapshotRequest(
      Member from, int toId, long epoch, long snapshotSequence, long offset, long endOffset)
      implements PeerMessage {}

  /**
   * The primary, in the version of the view that it has, asks the watchdog to add a newcomer, which
   * holds its Admit record (P8 c).
   */
  record AdmitRequest(Member from, long version, Member newcomer) implements PeerMessage {
    @Override
    public int toId() {
      return WATCHDOG;
    }
  }
}
