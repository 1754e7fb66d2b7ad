package io.hotpair.transport;

import io.aeron.ExclusivePublication;
import org.agrona.DirectBuffer;

/** Sends the primary's live records. One thread; allocates nothing. */
public final class RecordPublisher implements AutoCloseable {
  private final FrameSink sink;

  /**
   * Creates it.
   *
   * @param publication of the record stream; closed with this.
   * @param cluster of the sender.
   */
  public RecordPublisher(ExclusivePublication publication, ClusterId cluster) {
    this(new PublicationSink(publication, cluster));
  }

  /**
   * Creates a publisher that writes to any sink.
   *
   * @param sink of the stream; closed with this publisher.
   */
  public RecordPublisher(FrameSink sink) {
    this.sink = sink;
  }

  /**
   * Offers a record. A dead or slow receiver does not hold it up; one that lost some asks for them
   * by CatchUpRequest. A primary that is alone should not repeat what was not sent.
   *
   * @param buffer that holds it.
   * @param offset where it begins.
   * @param length in bytes, 1 or more.
   * @return {@link SendResult#BACK_PRESSURED} while the receivers are all too slow, {@link
   *     SendResult#NOT_CONNECTED} while there is none.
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
