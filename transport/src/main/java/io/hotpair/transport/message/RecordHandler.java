package io.hotpair.transport.message;

import org.agrona.DirectBuffer;

/** Receives the live record stream. */
@FunctionalInterface
public interface RecordHandler {
  /**
   * Handles a record. The record is exactly as the sender offered it, and has not been validated.
   * Called on the polling thread.
   *
   * @param source an opaque id of the sender's publication. It changes when the sender restarts.
   * @param buffer the buffer that contains the record. It is valid only during the call.
   * @return true if the record was consumed, or false to receive it again at the next poll, before
   *     any later record.
   */
  boolean onRecord(int source, DirectBuffer buffer, int offset, int length);

  /** Handles a probe that has filled a whole datagram. */
  default void onProbe(long token) {}

  /** Notes a fragment of a long record, which shows that the link works. */
  default void onPartialRecord(int length) {}
}
