package io.hotpair.transport;

import org.agrona.DirectBuffer;
import org.jspecify.annotations.NullMarked;

/**
 * The sending end of one stream, to which a publisher writes encoded frames. In production it is an
 * Aeron publication; the simulator supplies its own. One thread uses it.
 */
@NullMarked
public interface FrameSink extends AutoCloseable {
  /**
   * Sends a frame.
   *
   * @param frame buffer that contains it.
   * @param offset where it begins.
   * @param length in bytes.
   * @return whether it was sent.
   */
  SendResult offer(DirectBuffer frame, int offset, int length);

  /**
   * Sends a frame that consists of two parts.
   *
   * @param prefix buffer that contains the first part, from index 0.
   * @param prefixLength in bytes.
   * @param payload buffer that contains the second part.
   * @param offset where the second part begins.
   * @param length of the second part in bytes.
   * @return whether it was sent.
   */
  SendResult offer(
      DirectBuffer prefix, int prefixLength, DirectBuffer payload, int offset, int length);

  /**
   * The length of the longest frame that fits into one datagram.
   *
   * @return bytes.
   */
  int maxPayloadLength();

  /**
   * The length of the stream's term buffer, which bounds a frame and the retransmission window.
   *
   * @return bytes.
   */
  int termLength();

  /**
   * The stream's position.
   *
   * @return bytes that were sent.
   */
  long position();

  @Override
  void close();
}
