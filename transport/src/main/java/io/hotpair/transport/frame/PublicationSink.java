package io.hotpair.transport.frame;

import io.aeron.ExclusivePublication;
import io.aeron.ReservedValueSupplier;
import org.agrona.DirectBuffer;

/** Writes frames to an Aeron publication, and stamps each with the sender's cluster id. */
public final class PublicationSink implements FrameSink {
  private final ExclusivePublication publication;
  private final ReservedValueSupplier stamp;

  public PublicationSink(ExclusivePublication publication, ClusterId cluster) {
    this.publication = publication;
    stamp = cluster.stamp();
  }

  @Override
  public SendResult offer(DirectBuffer frame, int offset, int length) {
    return SendResult.of(publication.offer(frame, offset, length, stamp));
  }

  @Override
  public SendResult offer(
      DirectBuffer prefix, int prefixLength, DirectBuffer payload, int offset, int length) {
    return SendResult.of(
        publication.offer(prefix, 0, prefixLength, payload, offset, length, stamp));
  }

  @Override
  public int maxPayloadLength() {
    return publication.maxPayloadLength();
  }

  @Override
  public int termLength() {
    return publication.termBufferLength();
  }

  @Override
  public long position() {
    return publication.position();
  }

  @Override
  public boolean isConnected() {
    return publication.isConnected();
  }

  @Override
  public void close() {
    publication.close();
  }
}
