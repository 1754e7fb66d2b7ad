package io.hotpair.engine.service;

import org.agrona.DirectBuffer;

/**
 * A committed operation, as passed to the service. The object is a flyweight, and is valid only
 * during the callback.
 */
public interface Operation {
  /**
   * Returns the sequence number of this operation's journal record, which is 1 or more. The journal
   * also contains other kinds of records, so a service sees gaps between its operations.
   */
  long sequence();

  /**
   * Returns the replicated time. It is the same on every node and never decreases. Operations that
   * arrive together may share a timestamp.
   *
   * @return nanoseconds since 1970-01-01T00:00Z, by the clock of the primary that sequenced the
   *     operation.
   */
  long timestampNs();

  /**
   * Returns the id of the client session that sent this operation. {@link
   * ServiceContext#sessionName} and {@link ServiceContext#clientKey} identify the sender.
   */
  long sessionId();

  /**
   * Returns the operation's number within its session. A session numbers its operations 1, 2, 3 and
   * so on.
   */
  long clientSequence();

  /**
   * Returns whether another node may already have sent messages for this operation, like FIX's
   * PossDup flag. This matters only for messages other than the answer, such as a drop copy or a
   * market data feed. The client detects duplicate answers itself.
   *
   * <p>The value may differ between nodes, so the service's state must not depend on it.
   */
  boolean possibleRepeat();

  /**
   * Returns the buffer that contains the bytes that the client sent. Check {@link #length()} before
   * you read: the buffer is larger than the operation, and holds zeros outside it.
   */
  DirectBuffer buffer();

  /** Returns the index in {@link #buffer()} at which the operation starts. */
  int offset();

  /** Returns the length of the operation in bytes. */
  int length();
}
