package io.hotpair.engine.lab.harness.load;

import io.hotpair.engine.flow.Query;
import org.agrona.DirectBuffer;

/**
 * A client of the system under load. Not thread-safe. The owning thread must call {@link #poll}
 * continuously. No method blocks.
 */
public interface LoadTarget extends AutoCloseable {
  /** The result of {@link #offer} under back pressure. */
  long NO_ROOM = -1;

  /** Receives the first answer to each operation. Called from within {@link #poll}. */
  @FunctionalInterface
  interface AnswerSink {
    /**
     * Handles an answer.
     *
     * @param number the operation's number, as returned by {@link #offer}
     * @param nodeId the node that sent the answer
     */
    void onAnswer(long number, int nodeId, long atNs, DirectBuffer buffer, int offset, int length);

    /** Handles an answer whose content and source are not needed. */
    default void onAnswer(long number, long atNs) {
      onAnswer(number, -1, atNs, null, 0, 0);
    }
  }

  /**
   * Offers a copy of an operation. Returns the operation's number, starting at 1, or {@link
   * #NO_ROOM}.
   */
  long offer(DirectBuffer buffer, int offset, int length);

  /** Sends a query if there is room for it. The load does not wait for its answer. */
  default void query(Query query) {}

  /** Performs any pending work. Returns 0 if the caller may idle. */
  int poll();

  /** Returns the number of operations that the system dropped silently and will never answer. */
  default long givenUp() {
    return 0;
  }

  @Override
  void close();
}
