package io.hotpair.transport;

import io.aeron.logbuffer.ControlledFragmentHandler;
import io.aeron.logbuffer.Header;
import io.hotpair.transport.sbe.AnswerDecoder;
import io.hotpair.transport.sbe.AnswerStatus;
import org.agrona.DirectBuffer;

/**
 * Turns frames of the answer stream into calls. A frame that is not exactly as it must be is
 * counted and dropped. Polling thread only; allocates nothing.
 */
public final class AnswerAdapter implements ControlledFragmentHandler {
  private final AnswerHandler handler;
  private final FrameRejections rejections;
  private final ClusterId cluster;
  private final FrameCheck check;
  private final Reassembly reassembly;
  private final AnswerDecoder answer = new AnswerDecoder();
  private Header current;

  /**
   * Creates it.
   *
   * @param handler that hears the answers.
   * @param rejections that counts what is refused.
   * @param cluster of the process.
   */
  public AnswerAdapter(AnswerHandler handler, FrameRejections rejections, ClusterId cluster) {
    this.handler = handler;
    this.rejections = rejections;
    this.cluster = cluster;
    check = new FrameCheck(rejections);
    reassembly =
        new Reassembly(
            rejections,
            (buffer, offset, length, header) -> {
              current = header;
              onFrame(buffer, offset, length);
              return Action.CONTINUE;
            });
  }

  @Override
  public Action onFragment(DirectBuffer buffer, int offset, int length, Header header) {
    if (cluster.isOwn(header) || isForAnyCluster(buffer, offset, length, header)) {
      return reassembly.onFragment(buffer, offset, length, header);
    }
    cluster.drop(header, rejections);
    return Action.CONTINUE;
  }

  /**
   * A client learns from the answers which cluster it has found; and later, too, that another one
   * has opened its session.
   */
  private boolean isForAnyCluster(DirectBuffer buffer, int offset, int length, Header header) {
    int statusOffset = FrameCheck.HEADER_LENGTH + AnswerDecoder.statusEncodingOffset();
    return !ClusterId.isFromNone(header)
        && (!cluster.isKnown()
            || (length > statusOffset
                && length <= buffer.capacity() - offset
                && buffer.getByte(offset + statusOffset) == AnswerStatus.SESSION_OPENED.value()));
  }

  /** Of the answer that the handler has in hand. */
  long clusterId() {
    return current.reservedValue();
  }

  /** Where the answer comes from that the handler has in hand. */
  String source() {
    return ClusterId.sourceOf(current);
  }

  /**
   * Takes one whole frame.
   *
   * @param buffer that holds it.
   * @param offset where it begins.
   * @param length in bytes.
   */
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
            status >= AnswerStatus.OK.value() && status <= AnswerStatus.SESSION_NAME.value())) {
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

  Reassembly reassembly() {
    return reassembly;
  }
}
