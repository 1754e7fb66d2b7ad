package io.hotpair.engine.pipeline;

import io.hotpair.engine.session.NamedSessionListener;
import org.agrona.DirectBuffer;

/**
 * Receives the results of an in-process client's operations. Each operation that was submitted with
 * {@link InProcessIngress#commit} gets exactly one call of {@link #onAnswer}, {@link #onNoAnswer},
 * {@link #onSkipped}, {@link #onDropped} or {@link #onUnknown}.
 *
 * <p>The methods run on the apply thread and must not block. Once the replica has stopped, the
 * remaining calls may come from another thread.
 *
 * <p>If a method throws an exception, Hotpair raises a notice and keeps serving. The call is not
 * repeated. The methods of {@link NamedSessionListener} are called only for a {@link NamedIngress}.
 */
public interface InProcessAnswers extends NamedSessionListener {
  /**
   * Called when an operation has been applied.
   *
   * @param clientSequence the number that {@link InProcessIngress#commit} returned.
   * @param sequence the sequence number of the operation's journal record.
   * @param buffer the buffer that contains the answer. It is valid only during the call.
   * @param offset the index at which the answer starts.
   * @param length the length of the answer in bytes.
   */
  void onAnswer(long clientSequence, long sequence, DirectBuffer buffer, int offset, int length);

  /**
   * Called when an operation was not applied and never will be, on any node. It is safe to submit
   * the operation again, here or on the new primary.
   *
   * <p>This happens if the node stops, the node loses the primary role, or the named session is
   * fenced. The operation then either never reached the journal, or was truncated before the
   * cluster committed it.
   *
   * @param clientSequence the number that {@link InProcessIngress#commit} returned.
   */
  void onDropped(long clientSequence);

  /**
   * Called when the outcome of an operation is unknown. The operation was sequenced, but then the
   * replica failed, was closed or installed a snapshot. This replica will not apply the operation,
   * but another node may, and so may this node after a restart.
   *
   * <p>Submitting the operation again may apply it twice, so check the service's state first. The
   * replica also raises a notice. The default implementation does nothing.
   *
   * @param clientSequence the number that {@link InProcessIngress#commit} returned.
   */
  default void onUnknown(long clientSequence) {}

  /**
   * Called instead of {@link #onAnswer} when an operation was applied, but its answer is
   * unavailable. Either the service has returned an impossible length, or the answer belongs to an
   * earlier session with the same name, and is not cached. The default implementation does nothing.
   *
   * @param reason a human-readable explanation.
   */
  default void onNoAnswer(long clientSequence, String reason) {}

  /**
   * Called instead of {@link #onAnswer} when an operator has skipped the operation, because it made
   * the service throw. It was not applied. Do not submit it again, because it would stop the
   * cluster again. The default implementation throws, which raises a notice.
   */
  default void onSkipped(long clientSequence) {
    throw new IllegalStateException(
        "An operator has skipped operation "
            + clientSequence
            + ". Override onSkipped to handle that");
  }
}
