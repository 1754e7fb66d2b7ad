package io.hotpair.engine.kernel.client;

import io.hotpair.engine.kernel.state.AnswerBuffers;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Holds a client's unanswered queries, and resends each query to all nodes until a node answers it.
 * Allocates only while its buffers grow. Not thread-safe.
 */
final class Queries {
  /** The maximum number of unanswered queries. Must be a power of two. */
  static final int WINDOW = 256;

  private final PendingQuery[] pending = new PendingQuery[WINDOW];
  private final Sender sender;
  private final long resendAfterNs;
  private final AnswerBuffers buffers = new AnswerBuffers();
  private long last;
  private int open;

  /** Sends queries to the network. */
  @FunctionalInterface
  interface Sender {
    /**
     * Sends a query. If {@code isAgain} is true, the query is a resend, which a node may already
     * have answered.
     */
    void ask(long number, boolean isSequenced, boolean isAgain, DirectBuffer buffer, int length);
  }

  private static final class PendingQuery {
    private UnsafeBuffer buffer;
    private long number;
    private int length;
    private long sentNs;
    private boolean isSequenced;
  }

  Queries(long resendAfterNs, Sender sender) {
    this.resendAfterNs = resendAfterNs;
    this.sender = sender;
    for (int i = 0; i < WINDOW; i++) {
      pending[i] = new PendingQuery();
    }
  }

  /** Sends a query, and returns its number, or 0 if too many queries are unanswered. */
  long ask(DirectBuffer buffer, int offset, int length, boolean isSequenced, long nowNs) {
    PendingQuery query = pending[(int) (last + 1) & (WINDOW - 1)];
    if (query.number != 0) {
      return 0;
    }
    last++;
    open++;
    assert open <= WINDOW : open;
    query.number = last;
    query.length = length;
    query.sentNs = nowNs;
    query.isSequenced = isSequenced;
    query.buffer = buffers.exchange(query.buffer, length);
    query.buffer.putBytes(0, buffer, offset, length);
    ask(query, false);
    return last;
  }

  private void ask(PendingQuery query, boolean isAgain) {
    sender.ask(query.number, query.isSequenced, isAgain, query.buffer, query.length);
  }

  /** Handles an answer, and returns whether it is the first answer to the query. */
  boolean onAnswer(long number) {
    PendingQuery query = pending[(int) number & (WINDOW - 1)];
    if (number == 0 || query.number != number) {
      return false;
    }
    query.number = 0;
    query.buffer = buffers.exchange(query.buffer, 0);
    open--;
    assert open >= 0 : open;
    return true;
  }

  /** Resends overdue queries. */
  void onTime(long nowNs) {
    if (open == 0) {
      return;
    }
    for (PendingQuery query : pending) {
      if (query.number != 0 && nowNs - query.sentNs > resendAfterNs) {
        query.sentNs = nowNs;
        ask(query, true);
      }
    }
  }

  int open() {
    return open;
  }
}
