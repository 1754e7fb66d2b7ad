package io.hotpair.engine.client;

import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * Holds a client's unanswered queries, and resends each query to all nodes until a node answers it.
 * Allocates only while its buffers grow. Not thread-safe.
 */
final class Queries {
  /** The maximum number of unanswered queries. Must be a power of two. */
  static final int WINDOW = 256;

  private final Question[] questions = new Question[WINDOW];
  private final Asker asker;
  private final long againAfterNs;
  private long last;
  private int open;

  /** Sends queries to the network. */
  @FunctionalInterface
  interface Asker {
    /**
     * Sends a query. If {@code isAgain} is true, the query is a resend, which a node may already
     * have answered.
     */
    void ask(long number, boolean isSequenced, boolean isAgain, DirectBuffer buffer, int length);
  }

  private static final class Question {
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
    private long number;
    private int length;
    private long askedNs;
    private boolean isSequenced;
  }

  Queries(long againAfterNs, Asker asker) {
    this.againAfterNs = againAfterNs;
    this.asker = asker;
    for (int i = 0; i < WINDOW; i++) {
      questions[i] = new Question();
    }
  }

  /** Sends a query, and returns its number, or 0 if too many queries are unanswered. */
  long ask(DirectBuffer buffer, int offset, int length, boolean isSequenced, long nowNs) {
    Question question = questions[(int) (last + 1) & (WINDOW - 1)];
    if (question.number != 0) {
      return 0;
    }
    last++;
    open++;
    question.number = last;
    question.length = length;
    question.askedNs = nowNs;
    question.isSequenced = isSequenced;
    question.buffer.putBytes(0, buffer, offset, length);
    ask(question, false);
    return last;
  }

  private void ask(Question question, boolean isAgain) {
    asker.ask(question.number, question.isSequenced, isAgain, question.buffer, question.length);
  }

  /** Handles an answer, and returns whether it is the first answer to the query. */
  boolean onAnswer(long number) {
    Question question = questions[(int) number & (WINDOW - 1)];
    if (number == 0 || question.number != number) {
      return false;
    }
    question.number = 0;
    open--;
    return true;
  }

  /** Resends overdue queries. */
  void onTime(long nowNs) {
    if (open == 0) {
      return;
    }
    for (Question question : questions) {
      if (question.number != 0 && nowNs - question.askedNs > againAfterNs) {
        question.askedNs = nowNs;
        ask(question, true);
      }
    }
  }

  int open() {
    return open;
  }
}
