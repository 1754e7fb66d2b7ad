package io.hotpair.transport.message;

import io.hotpair.transport.frame.FrameSink;
import io.hotpair.transport.frame.SendResult;
import java.nio.ByteOrder;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Sends the primary's live records. Not thread-safe. It does not allocate. */
public final class RecordPublisher implements AutoCloseable {
  /** The first eight bytes of a probe. No record or batch begins with them. */
  public static final long PROBE_MARKER = -1;

  /** The length of a short probe: the marker and a token. */
  static final int PROBE_LENGTH = 2 * Long.BYTES;

  private final FrameSink sink;
  private final UnsafeBuffer probe;

  /** Creates a publisher that writes to a sink, and closes the sink when it is closed. */
  public RecordPublisher(FrameSink sink) {
    this.sink = sink;
    probe = new UnsafeBuffer(new byte[sink.maxPayloadLength()]);
    probe.putLong(0, PROBE_MARKER);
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

  /** Returns the length of the longest frame that fits in one datagram. */
  public int maxPayloadLength() {
    return probe.capacity();
  }

  /** Sends a probe, unless there is back pressure. Only a full-size probe reaches the handler. */
  public void probe(long token, boolean isFullSize) {
    probe.putLong(Long.BYTES, token, ByteOrder.LITTLE_ENDIAN);
    sink.offer(probe, 0, isFullSize ? probe.capacity() : PROBE_LENGTH);
  }

  @Override
  public void close() {
    sink.close();
  }
}
