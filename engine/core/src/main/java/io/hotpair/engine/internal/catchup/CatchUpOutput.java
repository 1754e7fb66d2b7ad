package io.hotpair.engine.internal.catchup;

import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.internal.snapshot.SnapshotPiece;
import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.JournalCursor;

/** What a node says to one other. Sending never blocks. Sequencing thread. */
public interface CatchUpOutput {
  /** Says something that is rare; it is lost if it finds no room. */
  void send(PeerMessage message);

  /** Sends a record out of the journal to one follower; false if there was no room. */
  boolean catchUp(int followerId, long followerIncarnation, long epoch, JournalCursor record);

  /** Sends a piece of a snapshot to one follower; false if there was no room. */
  default boolean snapshotPiece(Member follower, long epoch, SnapshotPiece piece) {
    return false;
  }
}
