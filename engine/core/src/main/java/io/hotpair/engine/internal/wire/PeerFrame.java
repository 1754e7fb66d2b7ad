package io.hotpair.engine.internal.wire;

import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.SkipRow;
import io.hotpair.engine.protocol.Member;
import io.hotpair.transport.sbe.AdmitRequestDecoder;
import io.hotpair.transport.sbe.AdmitRequestEncoder;
import io.hotpair.transport.sbe.AlignReplyDecoder;
import io.hotpair.transport.sbe.AlignReplyEncoder;
import io.hotpair.transport.sbe.AlignRequestDecoder;
import io.hotpair.transport.sbe.AlignRequestEncoder;
import io.hotpair.transport.sbe.CatchUpRequestDecoder;
import io.hotpair.transport.sbe.CatchUpRequestEncoder;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import io.hotpair.transport.sbe.MessageHeaderEncoder;
import io.hotpair.transport.sbe.OutputsReplyDecoder;
import io.hotpair.transport.sbe.OutputsReplyEncoder;
import io.hotpair.transport.sbe.OutputsRequestDecoder;
import io.hotpair.transport.sbe.OutputsRequestEncoder;
import io.hotpair.transport.sbe.ReadyDecoder;
import io.hotpair.transport.sbe.ReadyEncoder;
import io.hotpair.transport.sbe.SnapshotRequestDecoder;
import io.hotpair.transport.sbe.SnapshotRequestEncoder;
import io.hotpair.transport.sbe.StoppedDecoder;
import io.hotpair.transport.sbe.StoppedEncoder;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/** Encodes and decodes {@link PeerMessage} frames. */
public final class PeerFrame {
  /** The maximum length of a frame. */
  public static final int MAX_LENGTH = 128;

  private PeerFrame() {}

  /**
   * Encodes a message with its header at the start of the buffer, and returns the frame's length.
   */
  public static int encode(PeerMessage message, MutableDirectBuffer buffer) {
    return MessageHeaderEncoder.ENCODED_LENGTH
        + encode(message, buffer, new MessageHeaderEncoder());
  }

  private static int encode(
      PeerMessage message, MutableDirectBuffer buffer, MessageHeaderEncoder header) {
    if (message instanceof PeerMessage.AlignRequest request) {
      return new AlignRequestEncoder()
          .wrapAndApplyHeader(buffer, 0, header)
          .nodeId(request.from().nodeId())
          .targetId(request.toId())
          .incarnation(request.from().incarnation())
          .epoch(request.epoch())
          .lastEpoch(request.lastEpoch())
          .lastSequence(request.lastSequence())
          .skipIndex(request.skipIndex())
          .encodedLength();
    }
    if (message instanceof PeerMessage.AlignReply reply) {
      return new AlignReplyEncoder()
          .wrapAndApplyHeader(buffer, 0, header)
          .nodeId(reply.fromId())
          .targetId(reply.to().nodeId())
          .targetIncarnation(reply.to().incarnation())
          .epoch(reply.epoch())
          .askedEpoch(reply.askedEpoch())
          .askedSequence(reply.askedSequence())
          .prefixEpoch(reply.prefixEpoch())
          .prefixEnd(reply.prefixEnd())
          .firstSequence(reply.firstSequence())
          .skipCount(reply.skips().count())
          .skipIndex(reply.skips().index())
          .skipEpoch(reply.skips().epoch())
          .skipSequence(SkipField.encode(reply.skips().sequence(), reply.skips().call()))
          .applied(reply.skips().applied())
          .baselineSequence(reply.skips().baselineSequence())
          .baselineDigest(reply.skips().baselineDigest())
          .encodedLength();
    }
    if (message instanceof PeerMessage.CatchUpRequest request) {
      return new CatchUpRequestEncoder()
          .wrapAndApplyHeader(buffer, 0, header)
          .nodeId(request.from().nodeId())
          .targetId(request.toId())
          .incarnation(request.from().incarnation())
          .epoch(request.epoch())
          .fromSequence(request.fromSequence())
          .toSequence(request.toSequence())
          .encodedLength();
    }
    if (message instanceof PeerMessage.OutputsRequest request) {
      return new OutputsRequestEncoder()
          .wrapAndApplyHeader(buffer, 0, header)
          .nodeId(request.from().nodeId())
          .targetId(request.toId())
          .incarnation(request.from().incarnation())
          .epoch(request.epoch())
          .fromPosition(request.fromPosition())
          .toPosition(request.toPosition())
          .encodedLength();
    }
    if (message instanceof PeerMessage.OutputsReply reply) {
      return new OutputsReplyEncoder()
          .wrapAndApplyHeader(buffer, 0, header)
          .nodeId(reply.fromId())
          .targetId(reply.to().nodeId())
          .targetIncarnation(reply.to().incarnation())
          .epoch(reply.epoch())
          .firstPosition(reply.firstPosition())
          .encodedLength();
    }
    if (message instanceof PeerMessage.Ready ready) {
      return new ReadyEncoder()
          .wrapAndApplyHeader(buffer, 0, header)
          .nodeId(ready.fromId())
          .targetId(ready.toId())
          .epoch(ready.epoch())
          .encodedLength();
    }
    if (message instanceof PeerMessage.Stopped stopped) {
      return new StoppedEncoder()
          .wrapAndApplyHeader(buffer, 0, header)
          .nodeId(stopped.fromId())
          .targetId(stopped.toId())
          .epoch(stopped.epoch())
          .lastSequence(stopped.lastSequence())
          .encodedLength();
    }
    if (message instanceof PeerMessage.SnapshotRequest request) {
      return new SnapshotRequestEncoder()
          .wrapAndApplyHeader(buffer, 0, header)
          .nodeId(request.from().nodeId())
          .targetId(request.toId())
          .incarnation(request.from().incarnation())
          .epoch(request.epoch())
          .snapshotSequence(request.snapshotSequence())
          .pieceOffset(request.offset())
          .endOffset(request.endOffset())
          .encodedLength();
    }
    PeerMessage.AdmitRequest request = (PeerMessage.AdmitRequest) message;
    return new AdmitRequestEncoder()
        .wrapAndApplyHeader(buffer, 0, header)
        .nodeId(request.from().nodeId())
        .newcomerId(request.newcomer().nodeId())
        .incarnation(request.from().incarnation())
        .version(request.version())
        .newcomerIncarnation(request.newcomer().incarnation())
        .encodedLength();
  }

  /**
   * Decodes a frame passed to {@link io.hotpair.transport.message.ControlHandler#onPeerMessage}.
   * The offset points to the first field, just after the header.
   */
  public static PeerMessage decode(int templateId, DirectBuffer buffer, int offset) {
    MessageHeaderDecoder header = new MessageHeaderDecoder();
    int at = offset - MessageHeaderDecoder.ENCODED_LENGTH;
    return switch (templateId) {
      case AlignRequestDecoder.TEMPLATE_ID -> {
        var frame = new AlignRequestDecoder().wrapAndApplyHeader(buffer, at, header);
        yield new PeerMessage.AlignRequest(
            new Member(frame.nodeId(), frame.incarnation()),
            frame.targetId(),
            frame.epoch(),
            frame.lastEpoch(),
            frame.lastSequence(),
            frame.skipIndex());
      }
      case AlignReplyDecoder.TEMPLATE_ID -> {
        var frame = new AlignReplyDecoder().wrapAndApplyHeader(buffer, at, header);
        yield new PeerMessage.AlignReply(
            frame.nodeId(),
            new Member(frame.targetId(), frame.targetIncarnation()),
            frame.epoch(),
            frame.askedEpoch(),
            frame.askedSequence(),
            frame.prefixEpoch(),
            frame.prefixEnd(),
            frame.firstSequence(),
            new SkipRow(
                frame.skipCount(),
                frame.skipIndex(),
                frame.skipEpoch(),
                SkipField.sequence(frame.skipSequence()),
                SkipField.call(frame.skipSequence()),
                frame.applied(),
                frame.baselineSequence(),
                frame.baselineDigest()));
      }
      case CatchUpRequestDecoder.TEMPLATE_ID -> {
        var frame = new CatchUpRequestDecoder().wrapAndApplyHeader(buffer, at, header);
        yield new PeerMessage.CatchUpRequest(
            new Member(frame.nodeId(), frame.incarnation()),
            frame.targetId(),
            frame.epoch(),
            frame.fromSequence(),
            frame.toSequence());
      }
      case OutputsRequestDecoder.TEMPLATE_ID -> {
        var frame = new OutputsRequestDecoder().wrapAndApplyHeader(buffer, at, header);
        yield new PeerMessage.OutputsRequest(
            new Member(frame.nodeId(), frame.incarnation()),
            frame.targetId(),
            frame.epoch(),
            frame.fromPosition(),
            frame.toPosition());
      }
      case OutputsReplyDecoder.TEMPLATE_ID -> {
        var frame = new OutputsReplyDecoder().wrapAndApplyHeader(buffer, at, header);
        yield new PeerMessage.OutputsReply(
            frame.nodeId(),
            new Member(frame.targetId(), frame.targetIncarnation()),
            frame.epoch(),
            frame.firstPosition());
      }
      case ReadyDecoder.TEMPLATE_ID -> {
        var frame = new ReadyDecoder().wrapAndApplyHeader(buffer, at, header);
        yield new PeerMessage.Ready(frame.nodeId(), frame.targetId(), frame.epoch());
      }
      case StoppedDecoder.TEMPLATE_ID -> {
        var frame = new StoppedDecoder().wrapAndApplyHeader(buffer, at, header);
        yield new PeerMessage.Stopped(
            frame.nodeId(), frame.targetId(), frame.epoch(), frame.lastSequence());
      }
      case SnapshotRequestDecoder.TEMPLATE_ID -> {
        var frame = new SnapshotRequestDecoder().wrapAndApplyHeader(buffer, at, header);
        yield new PeerMessage.SnapshotRequest(
            new Member(frame.nodeId(), frame.incarnation()),
            frame.targetId(),
            frame.epoch(),
            frame.snapshotSequence(),
            frame.pieceOffset(),
            frame.endOffset());
      }
      case AdmitRequestDecoder.TEMPLATE_ID -> {
        var frame = new AdmitRequestDecoder().wrapAndApplyHeader(buffer, at, header);
        yield new PeerMessage.AdmitRequest(
            new Member(frame.nodeId(), frame.incarnation()),
            frame.version(),
            new Member(frame.newcomerId(), frame.newcomerIncarnation()));
      }
      default -> throw new IllegalArgumentException("no peer message has template " + templateId);
    };
  }
}
