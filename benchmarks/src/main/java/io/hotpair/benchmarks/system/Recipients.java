package io.hotpair.benchmarks.system;

import org.agrona.DirectBuffer;

/**
 * Receives the order book's outputs in the headline workload. One owner has all orders, and one
 * subscriber receives the stream of executions. A buffer is valid only during the call.
 */
public interface Recipients {
  /** The id of the owner of all orders. */
  long OWNER = 1;

  /** The subscribed stream. It has one output for each accepted order, with all of its fills. */
  String STREAM = "executions";

  /** Handles an output for the owner, which reports a fill of a resting order. */
  void toOwner(DirectBuffer buffer, int offset, int length);

  /** Handles an output for the subscriber. */
  void toSubscriber(DirectBuffer buffer, int offset, int length);
}
