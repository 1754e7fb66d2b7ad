package io.hotpair.engine.harness.load;

import org.agrona.DirectBuffer;

/** Is told of every operation and answer of a load. Load thread only; must not block. */
public interface LoadObserver {
  /** Watches nothing. */
  LoadObserver NONE = new LoadObserver() {};

  /** An operation was sent, the first one as number 1. */
  default void onOffered(long clientSequence, long atNs) {}

  /** An answer was delivered; the buffer that holds it is valid only during the call. */
  default void onAnswer(
      long clientSequence, int nodeId, long atNs, DirectBuffer buffer, int offset, int length) {}

  /** An operation that was to be sent so long after the start has taken so long since then. */
  default void onLatency(long intendedNs, long latencyNs) {}
}
