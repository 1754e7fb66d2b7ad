package io.hotpair.engine.lab.harness.load;

import org.agrona.DirectBuffer;

/**
 * Receives a callback for every operation and answer of a load. Callbacks run on the load thread,
 * and must not block.
 */
public interface LoadObserver {
  /** An observer that ignores all callbacks. */
  LoadObserver NONE = new LoadObserver() {};

  /** Called when an operation has been sent. Operations are numbered from 1. */
  default void onOffered(long clientSequence, long atNs) {}

  /** Called when an answer is delivered. The buffer is valid only during the call. */
  default void onAnswer(
      long clientSequence, int nodeId, long atNs, DirectBuffer buffer, int offset, int length) {}

  /**
   * Called with an operation's latency.
   *
   * @param intendedNs the intended send time, relative to the start of the load
   * @param latencyNs the time from the intended send time to the answer
   */
  default void onLatency(long intendedNs, long latencyNs) {}
}
