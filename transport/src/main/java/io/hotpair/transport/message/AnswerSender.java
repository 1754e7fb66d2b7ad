package io.hotpair.transport.message;

import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.sbe.AnswerStatus;
import org.agrona.DirectBuffer;

/** Sends answers to one client without blocking. Not thread-safe. */
public interface AnswerSender extends AutoCloseable {
  /**
   * Sends one answer. With the status OK, it may wait in a batch until {@link #flush} is called.
   *
   * @param clientSequence the client sequence of the answered operation, or 0 if the answer is
   *     about the session itself.
   * @param sequence the sequence number of the record that contains the operation.
   * @param length the length of the response in bytes, from 0 to {@link
   *     io.hotpair.transport.channel.Topology#MAX_PAYLOAD_LENGTH}.
   */
  SendResult publish(
      AnswerStatus status,
      long sessionId,
      long clientSequence,
      long sequence,
      DirectBuffer payload,
      int offset,
      int length);

  /** Returns the length of the longest payload that fits in one datagram, or 0 if it is unknown. */
  default int datagramPayloadLength() {
    return 0;
  }

  /** Sends the answers that wait in a batch. They keep waiting unless the result is SENT. */
  SendResult flush();

  @Override
  void close();
}
