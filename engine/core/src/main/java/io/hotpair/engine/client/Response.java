package io.hotpair.engine.client;

import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.NullMarked;

/** The service's response to an operation or a query. Immutable. */
@NullMarked
public final class Response {
  private final long clientSequence;
  private final long sequence;
  private final byte[] bytes;

  Response(long clientSequence, long sequence, DirectBuffer buffer, int offset, int length) {
    this.clientSequence = clientSequence;
    this.sequence = sequence;
    bytes = new byte[length];
    buffer.getBytes(offset, bytes);
  }

  /**
   * The operation's number in its session.
   *
   * @return 1 or more, or 0 for a query.
   */
  public long clientSequence() {
    return clientSequence;
  }

  /**
   * The response's position in the journal.
   *
   * @return the operation's record, or the last record in the state that answered the query.
   */
  public long sequence() {
    return sequence;
  }

  /**
   * The response's bytes.
   *
   * @return a copy.
   */
  public byte[] bytes() {
    return bytes.clone();
  }

  /**
   * The response's bytes, without a copy.
   *
   * @return a buffer that holds exactly the response, from index 0.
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
