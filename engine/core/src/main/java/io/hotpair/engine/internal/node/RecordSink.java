package io.hotpair.engine.internal.node;

import org.agrona.DirectBuffer;

/** Sends records to the other nodes. Sequencing thread; must not block. */
@FunctionalInterface
public interface RecordSink {
  /**
   * Sends a record to all who listen. Returns false if there is no room now; true if it is on its
   * way, or nobody listens.
   */
  boolean send(DirectBuffer buffer, int offset, int length);
}
