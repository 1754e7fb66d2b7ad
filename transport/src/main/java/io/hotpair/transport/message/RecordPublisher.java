package io.hotpair.transport.message;

import io.hotpair.transport.frame.FrameSink;
import io.hotpair.transport.frame.SendResult;
import org.agrona.DirectBuffer;

/** Sends the primary's live records. Not thread-safe. It does not allocate. */
public final class RecordPublisher implements AutoCloseable {
  private final FrameSink sink;

  /** Creates a publisher that writes to a sink, and closes the sink when it is closed. */
  public RecordPublisher(FrameSink sink) {
    this.sink = sink;
  }

  /**
   * Sends a record. A single dead or slow receiver does not delay the stream. A receiver that
   * misses records requests them with a CatchUpRequest. A primary without standbys should not retry
   * a failed send.
   *
   * @param length the length of the record in bytes, at least 1.
   * @return the result, which is {@link SendResult#BACK_PRESSURED} if all receivers are too slow,
   *     and {@link SendResult#NOT_CONNECTED} if there is no receiver.
   * @throws IllegalArgumentException if the record is too long.
   */
  public SendResult offer(DirectBuffer buffer, int offset, int length) {
    return sink.offer(buffer, offset, length);
  }

  @Override
  public void close() {
    sink.close();
  }
}
