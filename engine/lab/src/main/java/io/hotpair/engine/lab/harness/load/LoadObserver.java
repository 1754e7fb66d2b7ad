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

  /**
   * Reports the session that carries an operation, if the operations name their senders. A later
   * call for the same operation replaces this one.
   *
   * @param number the operation's number, counted across all senders and preliminary loads
   */
  default void onSentBy(long number, long sessionId, long clientSequence) {}

  /** Called when an answer is delivered. The buffer is valid only during the call. */
  default void onAnswer(
      long clientSequence, int nodeId, long atNs, DirectBuffer buffer, int offset, int length) {}

  /**
   * Called with an operation's latency, directly after {@link #onAnswer}.
   *
   * @param intendedNs the intended send time, relative to the start of the load
   * @param latencyNs the time from the intended send time to the answer
   */
  default void onLatency(long intendedNs, long latencyNs) {}

  /** Returns an observer that passes each callback to this observer, and then to the next. */
  default LoadObserver and(LoadObserver next) {
    LoadObserver first = this;
    return new LoadObserver() {
      @Override
      public void onSentBy(long number, long sessionId, long clientSequence) {
        first.onSentBy(number, sessionId, clientSequence);
        next.onSentBy(number, sessionId, clientSequence);
      }

      @Override
      public void onOffered(long clientSequence, long atNs) {
        first.onOffered(clientSequence, atNs);
        next.onOffered(clientSequence, atNs);
      }

      @Override
      public void onAnswer(
          long clientSequence, int nodeId, long atNs, DirectBuffer buffer, int offset, int length) {
        first.onAnswer(clientSequence, nodeId, atNs, buffer, offset, length);
        next.onAnswer(clientSequence, nodeId, atNs, buffer, offset, length);
      }

      @Override
      public void onLatency(long intendedNs, long latencyNs) {
        first.onLatency(intendedNs, latencyNs);
        next.onLatency(intendedNs, latencyNs);
      }
    };
  }
}
