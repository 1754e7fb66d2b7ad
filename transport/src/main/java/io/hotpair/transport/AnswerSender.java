package io.hotpair.transport;

import io.hotpair.transport.sbe.AnswerStatus;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.NullMarked;

/** Sends answers to one client. It never blocks, and one thread uses it. */
@NullMarked
public interface AnswerSender extends AutoCloseable {
  /**
   * Sends one answer.
   *
   * @param status the kind of answer.
   * @param sessionId of the session.
   * @param clientSequence of the operation, or 0 if the answer is about the session.
   * @param sequence of the record that contains the operation.
   * @param payload buffer that contains the service's response.
   * @param offset where the response begins.
   * @param length in bytes, 0 to {@link Topology#MAX_PAYLOAD_LENGTH}.
   * @return whether it was sent.
   */
  SendResult publish(
      AnswerStatus status,
      long sessionId,
      long clientSequence,
      long sequence,
      DirectBuffer payload,
      int offset,
      int length);

  @Override
  void close();
}
