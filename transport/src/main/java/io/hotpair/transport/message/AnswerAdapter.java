package io.hotpair.transport.message;

import io.aeron.logbuffer.Header;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameCheck;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.sbe.AnswerBatchDecoder;
import io.hotpair.transport.sbe.AnswerDecoder;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.sbe.MessageHeaderDecoder;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;

/**
 * Decodes the answer stream and calls an {@link AnswerHandler}. Invalid frames are counted and
 * dropped. Use it only on the polling thread. It does not allocate.
 */
public final class AnswerAdapter extends MessageAdapter {
  private final AnswerHandler handler;
  private final AnswerDecoder answer = new AnswerDecoder();
  private final AnswerBatchDecoder batch = new AnswerBatchDecoder();
  private Header current;

  public AnswerAdapter(AnswerHandler handler, FrameRejections rejections, ClusterId cluster) {
    super(rejections, cluster);
    this.handler = handler;
  }

  @Override
  Action onMessage(DirectBuffer buffer, int offset, int length, Header header) {
    current = header;
    onFrame(buffer, offset, length);
    return Action.CONTINUE;
  }

  /**
   * Returns whether to accept an answer that does not carry this client's cluster id. A client
   * learns its cluster id from the first answers. Afterwards it accepts only SESSION_OPENED from
   * other clusters, to detect that a second cluster has opened its session.
   */
  @Override
  boolean acceptsForeign(DirectBuffer buffer, int offset, int length, Header header) {
    int statusOffset = FrameCheck.HEADER_LENGTH + AnswerDecoder.statusEncodingOffset();
    return !ClusterId.isFromNone(header)
        && (!cluster.isKnown()
            || (length > statusOffset
                && length <= buffer.capacity() - offset
                && BatchFrame.uint16(
                        buffer, offset + MessageHeaderDecoder.templateIdEncodingOffset())
                    == AnswerDecoder.TEMPLATE_ID
                && buffer.getByte(offset + statusOffset) == AnswerStatus.SESSION_OPENED.value()));
  }

  /**
   * Returns the id of the session or subscriber that a frame is for, or 0. The frame is not
   * validated yet.
   */
  public static long recipientOf(DirectBuffer buffer, int offset, int length) {
    if (length < FrameCheck.HEADER_LENGTH) {
      return 0;
    }
    int templateId =
        BatchFrame.uint16(buffer, offset + MessageHeaderDecoder.templateIdEncodingOffset());
    int at =
        FrameCheck.HEADER_LENGTH
            + (templateId == AnswerBatchDecoder.TEMPLATE_ID
                ? AnswerBatchDecoder.sessionIdEncodingOffset()
                : AnswerDecoder.sessionIdEncodingOffset());
    return at + Long.BYTES <= length ? buffer.getLong(offset + at, ByteOrder.LITTLE_ENDIAN) : 0;
  }

  /** Returns the cluster id of the answer that the handler is processing. */
  public long clusterId() {
    return current.reservedValue();
  }

  /** Returns the source address of the answer that the handler is processing. */
  public String source() {
    return ClusterId.sourceOf(current);
  }

  /** Validates and decodes one complete frame. */
  public void onFrame(DirectBuffer buffer, int offset, int length) {
    int templateId = check.templateOf(buffer, offset, length);
    if (templateId == AnswerBatchDecoder.TEMPLATE_ID) {
      onBatch(buffer, offset, length);
    } else if (templateId == AnswerDecoder.TEMPLATE_ID) {
      onAnswer(buffer, offset, length);
    } else {
      check.unknownTemplate(templateId);
    }
  }

  private void onBatch(DirectBuffer buffer, int offset, int length) {
    if (!check.blockAndData(buffer, offset, length, AnswerBatchDecoder.BLOCK_LENGTH)) {
      return;
    }
    batch.wrap(buffer, offset + FrameCheck.HEADER_LENGTH, check.blockLength(), check.version());
    int nodeId = batch.nodeId();
    int at = check.dataOffset(offset);
    int end = at + check.dataLength(buffer, offset);
    if (!check.node(nodeId)
        || !check.field(BatchFrame.count(buffer, at, end, BatchFrame.ANSWER_HEADER_LENGTH) > 0)) {
      return;
    }
    long sessionId = batch.sessionId();
    long firstSequence = batch.sequence();
    for (long number = batch.clientSequence(); at < end; number++) {
      int answerLength = BatchFrame.uint16(buffer, at);
      long sequence = firstSequence + BatchFrame.uint16(buffer, at + Short.BYTES);
      at += BatchFrame.ANSWER_HEADER_LENGTH;
      handler.onAnswer(
          nodeId, AnswerStatus.OK, sessionId, number, sequence, buffer, at, answerLength);
      at += answerLength;
    }
  }

  private void onAnswer(DirectBuffer buffer, int offset, int length) {
    boolean isExact = check.version() >= AnswerDecoder.exactStatusSinceVersion();
    int known = isExact ? AnswerDecoder.BLOCK_LENGTH : AnswerDecoder.exactStatusEncodingOffset();
    if (!check.blockAndData(buffer, offset, length, known)) {
      return;
    }
    answer.wrap(buffer, offset + FrameCheck.HEADER_LENGTH, check.blockLength(), check.version());
    short status = isExact ? answer.exactStatusRaw() : answer.statusRaw();
    if (!check.node(answer.nodeId())
        || !check.field(
            status >= AnswerStatus.OK.value() && status <= AnswerStatus.NAME_TIME.value())) {
      return;
    }
    handler.onAnswer(
        answer.nodeId(),
        AnswerStatus.get(status),
        answer.sessionId(),
        answer.clientSequence(),
        answer.sequence(),
        buffer,
        check.dataOffset(offset),
        check.dataLength(buffer, offset));
  }
}
