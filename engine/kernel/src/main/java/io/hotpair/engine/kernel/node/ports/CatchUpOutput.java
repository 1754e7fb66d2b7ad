package io.hotpair.engine.kernel.node.ports;

import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.protocol.Member;
import org.agrona.DirectBuffer;

/**
 * Sends messages from this node to a single peer. Sending never blocks. Used on the sequencing
 * thread.
 */
public interface CatchUpOutput {
  /** Sends an infrequent control message. The message is dropped on back pressure. */
  void send(PeerMessage message);

  /** Sends a record or a batch to one standby. Returns false on back pressure. */
  boolean catchUp(
      int followerId,
      long followerIncarnation,
      long epoch,
      DirectBuffer buffer,
      int offset,
      int length);

  /** Sends a snapshot chunk to one joining replica. Returns false on back pressure. */
  default boolean snapshotPiece(Member follower, long epoch, SnapshotChunk chunk) {
    return false;
  }

  /** Returns how many bytes of catch-up may be in flight, or 0 if that is unknown. */
  default long transferWindow() {
    return 0;
  }
}
