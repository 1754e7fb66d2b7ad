package io.hotpair.transport.message;

import org.agrona.DirectBuffer;

/** Receives the messages of the catch-up stream. */
@FunctionalInterface
public interface CatchUpHandler {
  /**
   * Handles a record or a batch from the primary's journal. The record is addressed to one replica,
   * but all nodes receive it. Called on the polling thread.
   *
   * @param nodeId the primary's node id.
   * @param targetId the replica to which the record is addressed.
   * @param targetIncarnation the incarnation of that replica.
   * @param epoch the epoch that both nodes must be in.
   * @param buffer the buffer that contains the record. It is valid only during the call.
   * @return true if the record was consumed or ignored, or false to receive it again at the next
   *     poll.
   */
  boolean onCatchUp(
      int nodeId,
      int targetId,
      long targetIncarnation,
      long epoch,
      DirectBuffer buffer,
      int offset,
      int length);

  /**
   * Handles a chunk of the primary's snapshot. The chunk is addressed to one replica, but all nodes
   * receive it. Called on the polling thread.
   *
   * @param nodeId the primary's node id.
   * @param targetId the replica to which the chunk is addressed.
   * @param targetIncarnation the incarnation of that replica.
   * @param epoch the epoch that both nodes must be in.
   * @param snapshotSequence the sequence number of the last record that the snapshot covers.
   * @param snapshotEpoch the epoch of that record.
   * @param totalLength the length of the snapshot file in bytes.
   * @param pieceOffset the offset of the chunk in the snapshot file.
   * @param buffer the buffer that contains the chunk. It is valid only during the call.
   */
  default void onSnapshotChunk(
      int nodeId,
      int targetId,
      long targetIncarnation,
      long epoch,
      long snapshotSequence,
      long snapshotEpoch,
      long totalLength,
      long pieceOffset,
      DirectBuffer buffer,
      int offset,
      int length) {}

  /**
   * Handles a client message that a hot standby has relayed. The default implementation ignores the
   * message.
   *
   * @param nodeId the standby's node id.
   * @param targetId the node that the standby believes to be the primary.
   * @param buffer the buffer that contains the ingress frame, which has not been validated. It is
   *     valid only during the call.
   * @return true if the message was consumed, or false to receive it again at the next poll.
   */
  default boolean onRelayed(
      int nodeId, int targetId, long sessionId, DirectBuffer buffer, int offset, int length) {
    return true;
  }

  /**
   * Handles the primary's request to start or stop relaying a session. The default implementation
   * ignores the request.
   *
   * @param nodeId the primary's node id.
   * @param isWanted true to start, false to stop.
   */
  default void onRelayRequest(int nodeId, long sessionId, boolean isWanted) {}

  /**
   * Handles a process's report that it has forced durability. The default implementation ignores
   * the report.
   */
  default void onForced(int nodeId, long incarnation) {}
}
