package io.hotpair.engine.backup;

import io.hotpair.engine.internal.snapshot.SnapshotPositions;
import io.hotpair.engine.kernel.state.LinkMove;
import io.hotpair.engine.kernel.state.LinkSession;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.kernel.state.RecordNumbers;
import io.hotpair.journal.record.RecordFlyweight;
import java.nio.ByteOrder;

/**
 * A link's position in the receiver's history: the output after which the link continues (K1).
 *
 * @param number the output's number, or 0 if the link starts with the first output.
 * @param epoch the output's epoch, or 0 if it is unknown.
 * @param clusterId the sender's cluster, or 0 if it is unknown.
 */
record Delivered(long number, long epoch, long clusterId) {
  static final Delivered NOTHING = new Delivered(0, 0, 0);

  static Delivered in(SnapshotPositions snapshot, long sessionId) {
    return new Delivered(
        snapshot.lastClientSequence(sessionId),
        snapshot.linkEpoch(sessionId),
        snapshot.linkCluster(sessionId));
  }

  /** Returns the position after a record of the link's session, as a node would compute it. */
  Delivered after(RecordFlyweight record) {
    return switch (record.kind()) {
      case OPERATION ->
          RecordNumbers.storedLinkPosition(record) > number ? afterOutput(record) : this;
      case SESSION_NAME -> afterBinding(record);
      case LINK_MOVE -> {
        LinkMove move =
            LinkMove.decode(
                RecordNumbers.storedLinkPosition(record), record.buffer(), record.payloadOffset());
        yield new Delivered(move.number(), move.epoch(), move.clusterId());
      }
      default -> this;
    };
  }

  private Delivered afterOutput(RecordFlyweight record) {
    int epochAt = record.payloadOffset() + record.payloadLength() - LinkSession.EPOCH_LENGTH;
    long outputEpoch = record.buffer().getLong(epochAt, ByteOrder.LITTLE_ENDIAN);
    return new Delivered(RecordNumbers.storedLinkPosition(record), outputEpoch, clusterId);
  }

  private Delivered afterBinding(RecordFlyweight record) {
    NameRequest request =
        NameRequest.decode(record.buffer(), record.payloadOffset(), record.payloadLength());
    boolean isFinal = LinkSession.isBindingFinal(clusterId, number);
    return request == null || isFinal ? this : new Delivered(number, epoch, request.holderId());
  }
}
