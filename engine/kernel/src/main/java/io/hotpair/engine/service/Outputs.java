package io.hotpair.engine.service;

import org.agrona.MutableDirectBuffer;

/**
 * Publishes outputs, which are messages that a service sends in addition to its answers. An output
 * goes either to one owner or to a public stream. An owner is a private recipient, such as an
 * account, a FIX session or the owner of a resting order. Any client may subscribe to a public
 * stream, such as trades, market data or a drop copy.
 *
 * <p>Call these methods only from the service's callbacks. The primary and every hot standby
 * produce the same outputs. A subscriber receives each output exactly once and in stream order,
 * even across a failover. Outputs for a disconnected owner are kept for delivery when it
 * reconnects.
 *
 * <pre>{@code
 * MutableDirectBuffer buffer = outputs.buffer();
 * buffer.putLong(0, orderId);
 * outputs.toOwner(account, Long.BYTES);
 * }</pre>
 */
public interface Outputs {
  /** The maximum length of an output in bytes. */
  int MAX_LENGTH = 1 << 16;

  /**
   * Returns the buffer for the next output. Write the output at index 0. Hotpair journals and sends
   * the output from this buffer.
   *
   * @return a buffer of {@link #MAX_LENGTH} bytes. Its content is valid only until the next output.
   *     It never holds bytes of an earlier operation.
   */
  MutableDirectBuffer buffer();

  /**
   * Sends the content of {@link #buffer()} to one owner.
   *
   * @param owner the owner's id, 0 or more. The service assigns the id, and the owner's client
   *     subscribes with it.
   * @param length the length of the output in bytes, 0 to {@link #MAX_LENGTH}.
   * @return the output's number, counted from 1 for each owner. The result is 0 during an upgrade
   *     in which some node does not support outputs yet. In that case nothing is sent.
   * @throws IllegalArgumentException if the owner or the length is out of range.
   */
  long toOwner(long owner, int length);

  /**
   * Publishes the content of {@link #buffer()} on a public stream.
   *
   * @param stream the stream's position among the names passed to {@link ServiceContext#outputs},
   *     counted from 1.
   * @param length the length of the output in bytes, 0 to {@link #MAX_LENGTH}.
   * @return the output's number, counted from 1 for each stream. The result is 0 during an upgrade
   *     in which some node does not support outputs yet. In that case nothing is published.
   * @throws IllegalArgumentException if the stream does not exist, or the length is out of range.
   */
  long toStream(int stream, int length);
}
