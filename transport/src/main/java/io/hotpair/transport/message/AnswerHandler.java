package io.hotpair.transport.message;

import io.hotpair.transport.sbe.AnswerStatus;
import org.agrona.DirectBuffer;

/** Receives the answers that nodes send to a client. */
@FunctionalInterface
public interface AnswerHandler {
  /**
   * Handles an answer from a node. Called on the polling thread.
   *
   * @param clientSequence the client sequence of the answered operation, or 0 if the answer is
   *     about the session itself.
   * @param sequence the sequence number of the record that contains the operation.
   * @param payload the buffer that contains the service's response. It is valid only during the
   *     call.
   * @param length the length of the response in bytes, which may be 0.
   */
  void onAnswer(
      int nodeId,
      AnswerStatus status,
      long sessionId,
      long clientSequence,
      long sequence,
      DirectBuffer payload,
      int offset,
      int length);
}
