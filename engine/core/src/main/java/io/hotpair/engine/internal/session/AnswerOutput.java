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

  /** An operation of a named session was not applied, and never will be. */
  default void onRejected(Session session, long clientSequence) {}

  /** A session's request about its name was applied. */
  default void onNameReply(Session session, NameReply reply) {}

  /** Another session has opened this session's name. This session may already be closed. */
  default void onNameLost(Session session) {}

  /** This version of Hotpair's rules is in force from now on. */
  default void onRules(int hotpairRules) {}

  /** A session ended. */
  default void onClosed(Session session) {}

  /**
   * The service said something unasked: a record of the output log at index 0, valid only during
   * the call.
   */
  default void onOutput(DirectBuffer record, int length) {}
}
