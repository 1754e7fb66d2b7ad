package io.hotpair.engine.client;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** The service's response to an operation or a query. Immutable. */
public final class Response {
  private final long clientSequence;
  private final long sequence;
  private final byte[] bytes;
  private final @Nullable QueryPosition position;

  Response(long clientSequence, long sequence, DirectBuffer buffer, int offset, int length) {
    this(clientSequence, sequence, null, buffer, offset, length);
  }

  Response(
      long clientSequence,
      long sequence,
      @Nullable QueryPosition position,
      DirectBuffer buffer,
      int offset,
      int length) {
    this.position = position;
    this.clientSequence = clientSequence;
    this.sequence = sequence;
    bytes = new byte[length];
    buffer.getBytes(offset, bytes);
  }

  /** Returns the operation's number in its session, which is 1 or more. Returns 0 for a query. */
  public long clientSequence() {
    return clientSequence;
  }

  /**
   * Returns the sequence number of the operation's journal record. For a query, returns the
   * sequence number of the last record that the node had applied when it answered.
   */
  public long sequence() {
    return sequence;
  }

  /**
   * Returns the last output that this response reflects.
   *
   * @throws IllegalStateException unless this is the response to {@link
   *     AsyncClient#queryWithPosition}.
   */
  public QueryPosition position() {
    if (position == null) {
      throw new IllegalStateException("This response has no position. Use queryWithPosition.");
    }
    return position;
  }

  /** Returns a copy of the response's bytes. */
  public byte[] bytes() {
    return bytes.clone();
  }

  /**
   * Returns a buffer that wraps the response's bytes without copying them. The response starts at
   * index 0 and fills the buffer.
   */
  public DirectBuffer buffer() {
    return new UnsafeBuffer(bytes);
  }

  int length() {
    return bytes.length;
  }

  @Override
  public String toString() {
    return "Response[clientSequence=%s, sequence=%s, length=%s]"
        .formatted(clientSequence, sequence, bytes.length);
  }
}
