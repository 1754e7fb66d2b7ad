package io.hotpair.engine.client;

import io.hotpair.engine.session.NamedSessionListener;
import org.agrona.DirectBuffer;

/**
 * Receives the answers for a {@link HotpairClient}. The methods are called from within {@link
 * HotpairClient#poll}.
 *
 * <p>If a method throws an exception, {@code poll} throws the same exception. The next {@code poll}
 * repeats the call before it delivers anything newer. To skip an answer, return normally. Only a
 * {@link RequestException} from {@link #onNoAnswer}, {@link #onSkipped} or {@link #onQueryRefused}
 * ends that call for good.
 */
public interface AnswerListener extends NamedSessionListener {
  /**
   * Called with the answer to an operation. This method is called once per operation, in the order
   * in which the operations were offered.
   *
   * @param clientSequence the number that {@link HotpairClient#offer} returned.
   * @param sequence the sequence number of the operation's journal record.
   * @param nodeId the node whose answer arrived first.
   * @param buffer the buffer that contains the answer. It is valid only during the call.
   * @param offset the index at which the answer starts.
   * @param length the length of the answer in bytes.
   */
  void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length);

  /**
   * Called instead of {@link #onAnswer} when an operation was applied, but its answer is
   * unavailable. The call keeps its place in the order of the operations. The default
   * implementation makes {@code poll} throw a {@link ResponseUnavailableException}, once.
   *
   * <p>An answer is unavailable if it is longer than {@link
   * io.hotpair.engine.service.ReplicatedService#MAX_ANSWER_LENGTH}. It is also unavailable if it
   * was lost in transit, and the session's later answers have since evicted it from the nodes'
   * cache.
   *
   * @param clientSequence the number that {@link HotpairClient#offer} returned.
   * @param sequence the sequence number of the operation's journal record, or 0 if it is no longer
   *     known.
   * @param nodeId the node that responded.
   * @param reason a human-readable explanation.
   */
  default void onNoAnswer(long clientSequence, long sequence, int nodeId, String reason) {
    throw new ResponseUnavailableException(clientSequence, reason);
  }

  /**
   * Called instead of {@link #onAnswer} when an operator has skipped an operation, because it made
   * the service throw. The operation was not applied, but has used up its client sequence. The
   * default implementation makes {@code poll} throw a {@link NotAppliedException}, once.
   *
   * @param clientSequence the number that {@link HotpairClient#offer} returned.
   * @param sequence the sequence number of the operation's journal record.
   * @param nodeId the node that responded.
   */
  default void onSkipped(long clientSequence, long sequence, int nodeId) {
    throw NotAppliedException.skipped(clientSequence);
  }

  /**
   * Called with the answer to a query. This method is called once per query, in any order. The
   * default implementation does nothing.
   *
   * @param query the number that {@link HotpairClient#query} returned.
   * @param sequence the sequence number of the last record that the node had applied when it
   *     answered.
   * @param nodeId the node that answered.
   * @param buffer the buffer that contains the answer. It is valid only during the call.
   * @param offset the index at which the answer starts.
   * @param length the length of the answer in bytes.
   */
  default void onQueryAnswer(
      long query, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {}

  /**
   * Called with the answer to {@link HotpairClient#queryWithPosition}. The default implementation
   * drops the position, and calls {@link #onQueryAnswer}, which documents the other parameters.
   *
   * @param position the last output that the answer reflects.
   */
  default void onQueryAnswerAt(
      QueryPosition position,
      long query,
      long sequence,
      int nodeId,
      DirectBuffer buffer,
      int offset,
      int length) {
    onQueryAnswer(query, sequence, nodeId, buffer, offset, length);
  }

  /**
   * Like {@link #onQueryAnswerAt}, which the default implementation calls, but also names the
   * answering state's history.
   *
   * @param lossEpoch as in {@link StreamFollower#lossEpoch}. It is 0 unless the query came from
   *     {@link HotpairClient#queryWithLossEpoch}.
   * @param answer a buffer whose entire capacity is the answer.
   */
  default void onQueryAnswerIn(
      long lossEpoch,
      QueryPosition position,
      long query,
      long sequence,
      int nodeId,
      DirectBuffer answer) {
    onQueryAnswerAt(position, query, sequence, nodeId, answer, 0, answer.capacity());
  }

  /**
   * Called when the service does not support a query, or threw an exception while answering it. The
   * default implementation makes {@code poll} throw a {@link NotAppliedException}, once.
   *
   * @param query the number that {@link HotpairClient#query} returned.
   * @param reason a human-readable explanation.
   */
  default void onQueryRefused(long query, String reason) {
    throw new NotAppliedException(
        NotAppliedException.Reason.REFUSED, "Query " + query + ": " + reason);
  }

  /**
   * Called when the session has ended. Either the session was closed or timed out, or no node has
   * responded within the session timeout.
   *
   * <p>The outcome of every unanswered operation is unknown. Such an operation may have been
   * applied, and may still be applied long after this call. Offering it again in a new session can
   * apply it twice. To find out these outcomes, use a named session ({@link
   * ClientContext#sessionName}).
   *
   * @param reason a human-readable explanation.
   */
  @Override
  void onSessionLost(String reason);
}
