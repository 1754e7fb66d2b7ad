package io.hotpair.transport.frame;

import io.aeron.ExclusivePublication;
import io.aeron.ReservedValueSupplier;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;

/** Writes frames to an Aeron publication, and stamps each with the sender's cluster id. */
public final class PublicationSink implements FrameSink {
  private final Supplier<ExclusivePublication> publication;
  private final ReservedValueSupplier stamp;

  public PublicationSink(ExclusivePublication publication, ClusterId cluster) {
    this(() -> publication, cluster);
  }

  /** Creates a sink for a publication that may be replaced. */
  public PublicationSink(Supplier<ExclusivePublication> publication, ClusterId cluster) {
    this.publication = publication;
    stamp = cluster.stamp();
  }

  @Override
  public SendResult offer(DirectBuffer frame, int offset, int length) {
    return SendResult.of(publication.get().offer(frame, offset, length, stamp));
  }

  @Override
  public SendResult offer(
      DirectBuffer prefix, int prefixLength, DirectBuffer payload, int offset, int length) {
    return SendResult.of(
        publication.get().offer(prefix, 0, prefixLength, payload, offset, length, stamp));
  }

  @Override
  public int maxPayloadLength() {
    return publication.get().maxPayloadLength();
  }

  @Override
  public int termLength() {
    return publication.get().termBufferLength();
  }

  @Override
  public long position() {
    return publication.get().position();
  }

  @Override
  public boolean isConnected() {
    return publication.get().isConnected();
  }

  @Override
  public void close() {
    publication.get().close();
  }
}
