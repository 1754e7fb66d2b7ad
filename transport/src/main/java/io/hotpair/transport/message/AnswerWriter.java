package io.hotpair.transport.message;

import io.hotpair.transport.frame.FrameCheck;
import io.hotpair.transport.frame.FrameSink;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.sbe.AnswerEncoder;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.sbe.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.NullMarked;

/** Encodes one node's answers and writes them to an open stream. It does not allocate. */
@NullMarked
public final class AnswerWriter implements AnswerSender {
  public static final int PREFIX_LENGTH =
      MessageHeaderEncoder.ENCODED_LENGTH
          + AnswerEncoder.BLOCK_LENGTH
          + AnswerEncoder.payloadHeaderLength();

  private final int nodeId;
  private final FrameSink sink;
  private final UnsafeBuffer prefix = new UnsafeBuffer(new byte[PREFIX_LENGTH]);
  private final MessageHeaderEncoder header = new MessageHeaderEncoder();
  private final AnswerEncoder answer = new AnswerEncoder();

  /**
   * Creates a writer.
   *
   * @param nodeId the node that sends the answers.
   * @param sink the client's answer stream. Closing the writer closes the sink.
   */
  public AnswerWriter(int nodeId, FrameSink sink) {
    this.nodeId = nodeId;
    this.sink = sink;
  }

  @Override
  public SendResult publish(
      AnswerStatus status,
      long sessionId,
      long clientSequence,
      long sequence,
      DirectBuffer payload,
      int offset,
      int length) {
    answer
        .wrapAndApplyHeader(prefix, 0, header)
        .nodeId(nodeId)
        .status(status)
        .sessionId(sessionId)
        .clientSequence(clientSequence)
        .sequence(sequence);
    FrameCheck.putDataLength(prefix, PREFIX_LENGTH, length);
    return sink.offer(prefix, PREFIX_LENGTH, payload, offset, length);
  }

  @Override
  public void close() {
    sink.close();
  }
}
