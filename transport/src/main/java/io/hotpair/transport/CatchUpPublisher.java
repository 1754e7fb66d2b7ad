package io.hotpair.transport;

import io.aeron.ExclusivePublication;
import io.hotpair.transport.sbe.CatchUpEncoder;
import io.hotpair.transport.sbe.MessageHeaderEncoder;
import io.hotpair.transport.sbe.RelayRequestEncoder;
import io.hotpair.transport.sbe.SnapshotChunkEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Writes a node's catch-up stream. A primary sends journal records and pieces of a snapshot to a
 * joining replica. A hot standby has no such traffic, and uses the stream to relay client messages.
 * One thread; allocates nothing.
 */
public final class CatchUpPublisher implements AutoCloseable {
  private static final int PREFIX_LENGTH =
      MessageHeaderEncoder.ENCODED_LENGTH
          + CatchUpEncoder.BLOCK_LENGTH
          + CatchUpEncoder.recordHeaderLength();

  private static final int CHUNK_PREFIX_LENGTH =
      MessageHeaderEncoder.ENCODED_LENGTH
          + SnapshotChunkEncoder.BLOCK_LENGTH
          + SnapshotChunkEncoder.pieceHeaderLength();

  private static final int REQUEST_LENGTH =
      MessageHeaderEncoder.ENCODED_LENGTH + RelayRequestEncoder.BLOCK_LENGTH;

  private final FrameSink sink;
  private final UnsafeBuffer prefix = new UnsafeBuffer(new byte[PREFIX_LENGTH]);
  private final MessageHeaderEncoder header = new MessageHeaderEncoder();
  private final CatchUpEncoder catchUp = new CatchUpEncoder();
  private final UnsafeBuffer chunkPrefix = new UnsafeBuffer(new byte[CHUNK_PREFIX_LENGTH]);
  private final SnapshotChunkEncoder chunk = new SnapshotChunkEncoder();
  private final UnsafeBuffer requestFrame = new UnsafeBuffer(new byte[REQUEST_LENGTH]);
  private final RelayRequestEncoder request = new RelayRequestEncoder();
  private final RelaySink relaySink;
  private final IngressPublisher relay;

  /**
   * Creates it.
   *
   * @param publication of the catch-up stream; closed with this.
   * @param cluster of the sender.
   */
  public CatchUpPublisher(ExclusivePublication publication, ClusterId cluster) {
    this(new PublicationSink(publication, cluster));
  }

  /**
   * Creates a publisher that writes to any sink.
   *
   * @param sink of the stream; closed with this publisher.
   */
  public CatchUpPublisher(FrameSink sink) {
    this.sink = sink;
    relaySink = new RelaySink(sink);
    relay = new IngressPublisher(relaySink);
  }

  /**
   * Offers one record.
   *
   * @param nodeId of the sender.
   * @param targetId of the follower.
   * @param targetIncarnation of the follower.
   * @param epoch of the view that both must have.
   * @param record buffer that holds it.
   * @param offset where it begins.
   * @param length in bytes.
   * @return whether it was sent.
   * @throws IllegalArgumentException if the record is too long.
   */
  public SendResult offer(
      int nodeId,
      int targetId,
      long targetIncarnation,
      long epoch,
      DirectBuffer record,
      int offset,
      int length) {
    catchUp
        .wrapAndApplyHeader(prefix, 0, header)
        .nodeId(nodeId)
        .targetId(targetId)
        .targetIncarnation(targetIncarnation)
        .epoch(epoch);
    FrameCheck.putDataLength(prefix, PREFIX_LENGTH, length);
    return sink.offer(prefix, PREFIX_LENGTH, record, offset, length);
  }

  /**
   * Offers a piece of a snapshot file.
   *
   * @param nodeId of the sender.
   * @param targetId of the follower.
   * @param targetIncarnation of the follower.
   * @param epoch of the view that both must have.
   * @param snapshotSequence of the last record that is in the snapshot.
   * @param snapshotEpoch of that record.
   * @param totalLength of the snapshot file in bytes.
   * @param pieceOffset where the piece goes in the file.
   * @param piece buffer that holds it at index 0.
   * @param length in bytes.
   * @return whether it was sent.
   */
  public SendResult offerChunk(
      int nodeId,
      int targetId,
      long targetIncarnation,
      long epoch,
      long snapshotSequence,
      long snapshotEpoch,
      long totalLength,
      long pieceOffset,
      DirectBuffer piece,
      int length) {
    chunk
        .wrapAndApplyHeader(chunkPrefix, 0, header)
        .nodeId(nodeId)
        .targetId(targetId)
        .targetIncarnation(targetIncarnation)
        .epoch(epoch)
        .snapshotSequence(snapshotSequence)
        .snapshotEpoch(snapshotEpoch)
        .totalLength(totalLength)
        .pieceOffset(pieceOffset);
    FrameCheck.putDataLength(chunkPrefix, CHUNK_PREFIX_LENGTH, length);
    return sink.offer(chunkPrefix, CHUNK_PREFIX_LENGTH, piece, 0, length);
  }

  /**
   * Returns a publisher whose client messages are relayed to the primary.
   *
   * @param nodeId of the sender.
   * @param targetId of the primary.
   * @return the same publisher each time, addressed until the next call.
   */
  public IngressPublisher relay(int nodeId, int targetId) {
    relaySink.address(nodeId, targetId);
    return relay;
  }

  /**
   * Asks all standbys to start or to stop relaying a session.
   *
   * @param nodeId of the sender.
   * @param sessionId of the session.
   * @param isWanted true to start, false to stop.
   * @return whether it was sent.
   */
  public SendResult requestRelay(int nodeId, long sessionId, boolean isWanted) {
    request
        .wrapAndApplyHeader(requestFrame, 0, header)
        .nodeId(nodeId)
        .sessionId(sessionId)
        .isWanted((short) (isWanted ? 1 : 0));
    return sink.offer(requestFrame, 0, REQUEST_LENGTH);
  }

  @Override
  public void close() {
    sink.close();
  }
}
