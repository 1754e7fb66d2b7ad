package io.hotpair.transport.message;

import io.aeron.logbuffer.Header;
import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameCheck;
import io.hotpair.transport.frame.FrameRejections;
import io.hotpair.transport.sbe.AnswerDecoder;
import io.hotpair.transport.sbe.AnswerStatus;
import org.agrona.DirectBuffer;

/**
 * Decodes the answer stream and calls an {@link AnswerHandler}. Invalid frames are counted and
 * dropped. Use it only on the polling thread. It does not allocate.
 */
public final class AnswerAdapter extends MessageAdapter {
  private final AnswerHandler handler;
  private final AnswerDecoder answer = new AnswerDecoder();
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
                && buffer.getByte(offset + statusOffset) == AnswerStatus.SESSION_OPENED.value()));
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
    if (templateId != AnswerDecoder.TEMPLATE_ID) {
      check.unknownTemplate(templateId);
      return;
    }
    if (!check.blockAndData(buffer, offset, length, AnswerDecoder.BLOCK_LENGTH)) {
      return;
    }
    answer.wrap(buffer, offset + FrameCheck.HEADER_LENGTH, check.blockLength(), check.version());
    short status = answer.statusRaw();
    if (!check.node(answer.nodeId())
        || !check.field(
            status >= AnswerStatus.OK.value() && status <= AnswerStatus.OUTPUT_PACK.value())) {
      return;
    }
    handler.onAnswer(
        answer.nodeId(),
        answer.status(),
        answer.sessionId(),
        answer.clientSequence(),
        answer.sequence(),
        buffer,
        check.dataOffset(offset),
        check.dataLength(buffer, offset));
  }
}
