package io.hotpair.engine.harness.load;

import org.agrona.DirectBuffer;

/**
 * A client of a system under load. One thread calls everything, and calls {@link #poll} all the
 * time; nothing here blocks.
 */
public interface LoadTarget extends AutoCloseable {
  /** {@link #offer}: no room now. */
  long NO_ROOM = -1;

  /** Hears the first answer to each operation, from within {@link #poll}. */
  @FunctionalInterface
  interface AnswerSink {
    /** The number is that which {@link #offer} returned, the node the one whose answer it is. */
    void onAnswer(long number, int nodeId, long atNs, DirectBuffer buffer, int offset, int length);

    /** An answer of which only the time counts. */
    default void onAnswer(long number, long atNs) {
      onAnswer(number, -1, atNs, null, 0, 0);
    }
  }

  /** Offers a copy of an operation; returns its number, from 1 on, or {@link #NO_ROOM}. */
  long offer(DirectBuffer buffer, int offset, int length);

  /** Does what is due; returns 0 if the caller may idle. */
  int poll();

  /** Operations that the system lost without saying so: they will never be answered. */
  default long givenUp() {
    return 0;
  }

  @Override
  void close();
}
