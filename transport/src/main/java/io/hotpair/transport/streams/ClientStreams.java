package io.hotpair.transport.streams;

import io.hotpair.transport.message.IngressPublisher;

/**
 * The streams of a client: a {@link ClientTransport}, which documents the methods, or a simulation
 * of one.
 */
public interface ClientStreams extends AutoCloseable {
  IngressPublisher ingress();

  void carryOperations(int length);

  IngressPublisher toObserver(int observerId, int length);

  String responseChannel();

  int responseStreamId();

  long answeringCluster();

  String answeringSource();

  int poll(int limit);

  @Override
  void close();

  default boolean isOneWay() {
    return false;
  }
}
