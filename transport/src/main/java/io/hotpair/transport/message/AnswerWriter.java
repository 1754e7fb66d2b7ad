package io.hotpair.transport.message;

import io.hotpair.transport.frame.FrameCheck;
import io.hotpair.transport.frame.FrameSink;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.sbe.AnswerBatchEncoder;
import io.hotpair.transport.sbe.AnswerEncoder;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.sbe.MessageHeaderEncoder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Encodes one node's messages to one session or subscriber, and writes them to an open stream. Only
 * the first message allocates.
 */
@NullMarked
public final class AnswerWriter implements AnswerSender {
  public static final int PREFIX_LENGTH =
      MessageHeaderEncoder.ENCODED_LENGTH
          + AnswerEncoder.BLOCK_LENGTH
          + AnswerEncoder.payloadHeaderLength();

  private static final int MAX_DISTANCE = 0xFFFF;

  private final int nodeId;
  private final FrameSink sink;
  private final UnsafeBuffer prefix = new UnsafeBuffer(new byte[PREFIX_LENGTH]);
  private final MessageHeaderEncoder header = new MessageHeaderEncoder();
  private final AnswerEncoder answer = new AnswerEncoder();
  private final AnswerBatchEncoder answerBatch = new AnswerBatchEncoder();
  private final Recipients recipients;
  private final BatchFrame batch;
  private Recipients.@Nullable Recipient recipient;
  private long firstSequence;

  /**
   * Creates a writer.
   *
   * @param nodeId the node that sends the answers.
   * @param sink the client's answer stream. Closing the writer closes the sink.
   */
  public AnswerWriter(int nodeId, FrameSink sink, Recipients recipients) {
    this.nodeId = nodeId;
    this.sink = sink;
    this.recipients = recipients;
    batch = new BatchFrame(sink, AnswerBatchEncoder.BLOCK_LENGTH, BatchFrame.ANSWER_HEADER_LENGTH);
    answerBatch.wrapAndApplyHeader(batch.buffer(), 0, header).nodeId(nodeId);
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
    Recipients.Recipient to = recipient(sessionId);
    if (to.isPaused()) {
      return SendResult.BACK_PRESSURED;
    }
    Recipients.Batches batches = to.batches();
    if (status == AnswerStatus.OK
        && length <= BatchFrame.MAX_PAYLOAD_LENGTH
        && batches != Recipients.Batches.NONE) {
      if (batches == Recipients.Batches.LONG) {
        batch.fillDatagrams();
      }
      return addToBatch(sessionId, clientSequence, sequence, payload, offset, length);
    }
    SendResult result = flush();
    if (result != SendResult.SENT) {
      return result;
    }
    answer
        .wrapAndApplyHeader(prefix, 0, header)
        .nodeId(nodeId)
        .status(status)
        .sessionId(sessionId)
        .clientSequence(clientSequence)
        .sequence(sequence);
    FrameCheck.markCompatible(prefix);
    FrameCheck.putDataLength(prefix, PREFIX_LENGTH, length);
    return sink.offer(prefix, PREFIX_LENGTH, payload, offset, length);
  }

  private Recipients.Recipient recipient(long id) {
    Recipients.Recipient known = recipient;
    if (known == null || known.id != id) {
      releaseRecipient();
      known = recipients.acquire(id);
      recipient = known;
    }
    return known;
  }

  private void releaseRecipient() {
    if (recipient != null) {
      recipients.release(recipient);
      recipient = null;
    }
  }

  private SendResult addToBatch(
      long sessionId,
      long clientSequence,
      long sequence,
      DirectBuffer payload,
      int offset,
      int length) {
    if (!batch.isContinuedBy(sessionId, clientSequence, length)
        || sequence - firstSequence > MAX_DISTANCE) {
      SendResult result = flush();
      if (result != SendResult.SENT) {
        return result;
      }
      answerBatch.sessionId(sessionId).clientSequence(clientSequence).sequence(sequence);
      firstSequence = sequence;
    }
    int entry = batch.add(sessionId, clientSequence, payload, offset, length);
    batch.putUint16(entry + Short.BYTES, (int) (sequence - firstSequence));
    return SendResult.SENT;
  }

  @Override
  public SendResult flush() {
    return batch.flush();
  }

  @Override
  public void close() {
    releaseRecipient();
    sink.close();
  }
}
