package io.hotpair.transport.streams;

import io.hotpair.transport.frame.ClusterId;
import io.hotpair.transport.frame.FrameSink;
import io.hotpair.transport.frame.Reassembly;

/**
 * The network under {@link SharedStreams}: one stream to all nodes, and one address for their
 * messages. Production code uses Aeron, and the simulator supplies its own implementation. Not
 * thread-safe.
 */
public interface ClientStreams extends AutoCloseable {
  /**
   * Returns a sink on the stream to all nodes. It stays valid until these streams are closed, and
   * need not be closed itself.
   *
   * @param cluster the id that the sink's frames carry.
   */
  FrameSink ingress(ClusterId cluster);

  /** Like {@link #ingress}, on the stream to an observer, for queries of up to the given length. */
  FrameSink toObserver(int observerId, int length, ClusterId cluster);

  /** Reopens the stream to all nodes if it cannot carry operations of the given length. */
  void carryOperations(int length);

  String responseChannel();

  int responseStreamId();

  /** Passes up to {@code limit} fragments to the handler, and returns their number. */
  int poll(Reassembly handler, int limit);

  /** Handles an exception from a recipient of a message. */
  void onError(RuntimeException error);

  /** Returns whether a node receives this client, but no node reaches the response address. */
  boolean isOneWay();

  @Override
  void close();
}
