package io.hotpair.engine.internal.session;

import org.agrona.DirectBuffer;

/**
 * Takes what leaves the replicated state on this node; by default it goes nowhere. Apply thread
 * only; must not block.
 */
public interface AnswerOutput {
  /** Takes nothing: every answer was given by the live node. */
  AnswerOutput NONE = new AnswerOutput() {};

  /**
   * An operation was applied. Its answer is at index 0 of the buffer, valid only during the call,
   * and in the session's reply cache as well.
   */
  default void onAnswer(
      Session session, long clientSequence, long sequence, DirectBuffer buffer, int length) {}

  /** An operation that was applied before was offered again. */
  default void onRepeat(Session session, long clientSequence) {}

  /** A session began, or was opened again by its client. */
  default void onOpened(Session session) {}

  /** A session ended. */
  default void onClosed(Session session) {}

  /**
   * The service said something unasked: a record of the output log at index 0, valid only during
   * the call.
   */
  default void onOutput(DirectBuffer record, int length) {}
}
