package io.hotpair.transport.frame;

import org.agrona.DirectBuffer;

/**
 * The sending end of one stream, to which a publisher writes encoded frames. Production code uses
 * an Aeron publication, and the simulator supplies its own implementation. Not thread-safe.
 */
public interface FrameSink extends AutoCloseable {
  /** The address of all receivers. */
  int ALL = -1;

  /**
   * Names the receiver of the following frames, or {@link #ALL}. A stream that several receivers
   * share still sends every frame to all of them.
   */
  default void address(int receiverId) {}

  /** Sends a frame. */
  SendResult offer(DirectBuffer frame, int offset, int length);

  /**
   * Sends a frame that consists of a prefix followed by a payload. The prefix starts at index 0 of
   * its buffer.
   */
  SendResult offer(
      DirectBuffer prefix, int prefixLength, DirectBuffer payload, int offset, int length);

  /**
   * Sends a short message whose sender does not retry at once. A stream that several clients share
   * keeps the message if it is full, and sends it before anything else.
   */
  default SendResult offerOrKeep(DirectBuffer frame, int offset, int length) {
    return offer(frame, offset, length);
  }

  /** Returns the length in bytes of the longest frame that fits in one datagram. */
  int maxPayloadLength();

  /**
   * Returns the stream's term length in bytes, which bounds the frame length and the retransmission
   * window.
   */
  int termLength();

  /** Returns the stream's position, which is the number of bytes sent. */
  long position();

  /** Returns whether a receiver confirms the stream. */
  default boolean isConnected() {
    return true;
  }

  @Override
  void close();
}
