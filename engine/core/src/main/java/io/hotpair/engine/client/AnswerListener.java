package io.hotpair.engine.client;

import io.hotpair.engine.session.NamedSessionListener;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Takes the answers of a {@link HotpairClient}. Called from within {@link HotpairClient#poll}.
 *
 * <p>If a method throws, {@code poll} throws the same exception, and the next {@code poll} repeats
 * the call before it delivers anything newer. To skip an answer, return normally.
 */
public interface AnswerListener extends NamedSessionListener {
  /**
   * The first answer to an operation; it comes once for each, in the order of the operations.
   *
   * @param clientSequence that {@link HotpairClient#offer} returned.
   * @param sequence of the record that carries the operation.
   * @param nodeId node whose answer came first.
   * @param buffer that holds the answer; valid only during the call.
   * @param offset where it begins.
   * @param length in bytes.
   */
  void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length);

  /**
   * An operation was applied, but its answer cannot be given: it is longer than {@link
   * io.hotpair.engine.service.ReplicatedService#MAX_ANSWER_LENGTH}, or it was lost on its way and
   * the nodes no longer keep it, as later answers of the session took its room. Comes in place of
   * {@link #onAnswer}, in the order of the operations. By default it is passed on as an answer of 0
   * bytes.
   *
   * @param clientSequence that {@link HotpairClient#offer} returned.
   * @param sequence of the record that carries the operation; 0 if it is no longer known.
   * @param nodeId node that said so.
   * @param reason for people.
   */
  default void onNoAnswer(long clientSequence, long sequence, int nodeId, String reason) {
    onAnswer(clientSequence, sequence, nodeId, new UnsafeBuffer(0, 0), 0, 0);
  }

  /**
   * The answer to a question; it comes once for each, in any order. By default nobody asks.
   *
   * @param query that {@link HotpairClient#query} returned.
   * @param sequence of the last record in the state that it was answered from.
   * @param nodeId node that answered.
   * @param buffer that holds the answer; valid only during the call.
   * @param offset where it begins.
   * @param length in bytes.
   */
  default void onQueryAnswer(
      long query, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {}

  /**
   * There is no answer to a question: the service has none, or threw. By default that is passed on
   * as an answer of 0 bytes.
   *
   * @param query that {@link HotpairClient#query} returned.
   * @param reason for people.
   */
  default void onQueryRefused(long query, String reason) {
    onQueryAnswer(query, 0, -1, new UnsafeBuffer(0, 0), 0, 0);
  }

  /**
   * The session is over: closed, timed out, or no node has answered for longer than the session
   * timeout. The outcome of each operation without an answer is unknown: it may have been applied,
   * and it may still be applied long after this call. Offering it again in a new session can apply
   * it twice. A named session ({@link ClientContext#sessionName}) settles these outcomes.
   *
   * @param reason for people.
   */
  @Override
  void onSessionLost(String reason);
}
