package io.hotpair.engine.kernel.state;

import io.hotpair.journal.record.OutputRecord;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Receives the answers, outputs and session events that the replicated state produces. The default
 * methods do nothing. Methods are called on the apply thread, and must not block.
 */
public interface AnswerOutput {
  /**
   * An output that discards everything. Use it for a replay, where the live node has already sent
   * the answers.
   */
  AnswerOutput NONE = new AnswerOutput() {};

  /**
   * Called when an operation was applied. The answer starts at index 0 of the buffer, which is
   * valid only during the call. The answer is also in the session's reply cache.
   */
  default void onAnswer(
      Session session, long clientSequence, long sequence, DirectBuffer buffer, int length) {}

  /**
   * Called instead of {@link #onAnswer} if an operator has skipped the operation, or the service
   * has returned an impossible length. The cache has the reason. The default passes an empty answer
   * on.
   */
  default void onNoAnswer(Session session, long clientSequence, long sequence, boolean isSkip) {
    onAnswer(session, clientSequence, sequence, new UnsafeBuffer(0, 0), 0);
  }

  /** Called when a client has retransmitted an operation that was already applied. */
  default void onRepeat(Session session, long clientSequence) {}

  /** Called when a session was opened, or when its client has repeated the request to open it. */
  default void onOpened(Session session) {}

  /** Called when an operation was not applied, and never will be. */
  default void onRejected(Session session, long clientSequence) {}

  /** Called when a request about a session name was applied. */
  default void onNameReply(Session session, long sequence, NameReply reply) {}

  /**
   * Called when another session has taken over the name of {@code session}, which may already be
   * closed.
   */
  default void onNameLost(Session session) {}

  /** Called when the service has closed a session, and again for each later request. */
  default void onClosedByService(Session session) {}

  /** Called when a version of Hotpair's rules takes effect. */
  default void onRules(int hotpairRules) {}

  /**
   * Called when the {@link LossEpoch} changes, with its former value or 0, and the last record
   * before that loss.
   */
  default void onLossEpoch(long lossEpoch, long previous, long lastKept) {}

  /** Called when a session was closed. */
  default void onClosed(Session session) {}

  /** Called when the service has published an output, which is valid only during the call. */
  default void onOutput(OutputRecord output) {}
}
