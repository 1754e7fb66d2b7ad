package io.hotpair.transport.message;

import io.aeron.logbuffer.ControlledFragmentHandler.Action;
import io.aeron.logbuffer.Header;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameCheck;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.sbe.CatchUpDecoder;
import io.hotpair.transport.sbe.ForcedDecoder;
import io.hotpair.transport.sbe.RelayRequestDecoder;
import io.hotpair.transport.sbe.RelayedDecoder;
import io.hotpair.transport.sbe.SnapshotChunkDecoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * Decodes the catch-up stream, which carries records, snapshot chunks, relayed client messages and
 * durability reports. Invalid frames are counted and dropped. Use it only on the polling thread.
 */
public final class CatchUpAdapter extends MessageAdapter {
  private final CatchUpHandler handler;
  private final CatchUpDecoder catchUp = new CatchUpDecoder();
  private final SnapshotChunkDecoder chunk = new SnapshotChunkDecoder();
  private final RelayedDecoder relayed = new RelayedDecoder();
  private final RelayRequestDecoder request = new RelayRequestDecoder();
  private final ForcedDecoder forced = new ForcedDecoder();

  public CatchUpAdapter(CatchUpHandler handler, FrameRejections rejections, ClusterId cluster) {
    super(rejections, cluster);
    this.handler = handler;
  }

  @Override
  Action onMessage(DirectBuffer buffer, int offset, int length, Header header) {
    return onFrame(buffer, offset, length);
  }

  /**
   * Validates and decodes one complete frame.
   *
   * @return ABORT if the handler is back-pressured, otherwise CONTINUE.
   */
  public Action onFrame(DirectBuffer buffer, int offset, int length) {
    int templateId = check.templateOf(buffer, offset, length);
    Action action = Action.CONTINUE;
    switch (templateId) {
      case CatchUpDecoder.TEMPLATE_ID -> action = onCatchUp(buffer, offset, length);
      case SnapshotChunkDecoder.TEMPLATE_ID -> onSnapshotChunk(buffer, offset, length);
      case RelayedDecoder.TEMPLATE_ID -> action = onRelayed(buffer, offset, length);
      case RelayRequestDecoder.TEMPLATE_ID -> onRelayRequest(buffer, offset, length);
      case ForcedDecoder.TEMPLATE_ID -> onForced(buffer, offset, length);
      default -> check.unknownTemplate(templateId);
    }
    return action;
  }

  private Action onRelayed(DirectBuffer buffer, int offset, int length) {
    if (!check.blockAndData(buffer, offset, length, RelayedDecoder.BLOCK_LENGTH)) {
      return Action.CONTINUE;
    }
    relayed.wrap(buffer, offset + FrameCheck.HEADER_LENGTH, check.blockLength(), check.version());
    int frameOffset = check.dataOffset(offset);
    int frameLength = check.dataLength(buffer, offset);
    if (!check.node(relayed.nodeId())
        || !check.node(relayed.targetId())
        || !check.field(frameLength >= FrameCheck.HEADER_LENGTH + Long.BYTES)) {
      return Action.CONTINUE;
    }
    // Every ingress message begins with the session id.
    long sessionId =
        buffer.getLong(frameOffset + FrameCheck.HEADER_LENGTH, ByteOrder.LITTLE_ENDIAN);
    boolean taken =
        handler.onRelayed(
            relayed.nodeId(), relayed.targetId(), sessionId, buffer, frameOffset, frameLength);
    return taken ? Action.CONTINUE : Action.ABORT;
  }

  private void onRelayRequest(DirectBuffer buffer, int offset, int length) {
    if (!check.block(length, RelayRequestDecoder.BLOCK_LENGTH)) {
      return;
    }
    request.wrap(buffer, offset + FrameCheck.HEADER_LENGTH, check.blockLength(), check.version());
    if (check.node(request.nodeId())) {
      handler.onRelayRequest(request.nodeId(), request.sessionId(), request.isWanted() != 0);
    }
  }

  private void onForced(DirectBuffer buffer, int offset, int length) {
    if (!check.block(length, ForcedDecoder.BLOCK_LENGTH)) {
      return;
    }
    forced.wrap(buffer, offset + FrameCheck.HEADER_LENGTH, check.blockLength(), check.version());
    if (check.node(forced.nodeId())) {
      handler.onForced(forced.nodeId(), forced.incarnation());
    }
  }

  private Action onCatchUp(DirectBuffer buffer, int offset, int length) {
    if (!check.blockAndData(buffer, offset, length, CatchUpDecoder.BLOCK_LENGTH)) {
      return Action.CONTINUE;
    }
    catchUp.wrap(buffer, offset + FrameCheck.HEADER_LENGTH, check.blockLength(), check.version());
    if (!check.node(catchUp.nodeId()) || !check.node(catchUp.targetId())) {
      return Action.CONTINUE;
    }
    boolean taken =
        handler.onCatchUp(
            catchUp.nodeId(),
            catchUp.targetId(),
            catchUp.targetIncarnation(),
            catchUp.epoch(),
            buffer,
            check.dataOffset(offset),
            check.dataLength(buffer, offset));
    return taken ? Action.CONTINUE : Action.ABORT;
  }

  private void onSnapshotChunk(DirectBuffer buffer, int offset, int length) {
    if (!check.blockAndData(buffer, offset, length, SnapshotChunkDecoder.BLOCK_LENGTH)) {
      return;
    }
    chunk.wrap(buffer, offset + FrameCheck.HEADER_LENGTH, check.blockLength(), check.version());
    int pieceLength = check.dataLength(buffer, offset);
    if (check.node(chunk.nodeId())
        && check.node(chunk.targetId())
        && check.field(
            chunk.totalLength() >= pieceLength
                && chunk.pieceOffset() >= 0
                && chunk.pieceOffset() <= chunk.totalLength() - pieceLength)) {
      handler.onSnapshotChunk(
          chunk.nodeId(),
          chunk.targetId(),
          chunk.targetIncarnation(),
          chunk.epoch(),
          chunk.snapshotSequence(),
          chunk.snapshotEpoch(),
          chunk.totalLength(),
          chunk.pieceOffset(),
          buffer,
          check.dataOffset(offset),
          pieceLength);
    }
  }
}
