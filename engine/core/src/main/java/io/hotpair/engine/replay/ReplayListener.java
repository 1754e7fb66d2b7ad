package io.hotpair.engine.replay;

import io.hotpair.engine.service.Operation;
import org.agrona.DirectBuffer;

/**
 * Receives each operation of a replay, together with its answer, and each output. The methods run
 * on the thread that drives the replay.
 *
 * <p>An exception from a method ends the replay and propagates to the replay's caller. The journal
 * is unchanged, so you can start a new replay.
 */
@FunctionalInterface
public interface ReplayListener {
  /** A listener that does nothing. */
  ReplayListener NONE = (operation, answer, length) -> {};

  /**
   * Called when an operation has been applied. The arguments are valid only during the call.
   *
   * @param answer the buffer that contains the answer at index 0.
   * @param length the length of the answer in bytes.
   */
  void onAnswer(Operation operation, DirectBuffer answer, int length);

  /**
   * Called for a duplicate of an operation that the client had sent before. The duplicate is not
   * applied.
   *
   * @param operation the duplicate, which is valid only during the call.
   */
  default void onRepeat(Operation operation) {}

  /**
   * Called for an operation that was not applied because its session had already ended.
   *
   * @param operation the ignored operation, which is valid only during the call.
   */
  default void onIgnored(Operation operation) {}

  /**
   * Called for an operation that an operator has skipped. The service does not receive it. {@link
   * #onAnswer} follows, with the empty answer that the client got.
   *
   * @param operation the skipped operation, which is valid only during the call.
   */
  default void onSkipped(Operation operation) {}

  /**
   * Called when the service publishes an output, also from a timer or a session's callback. An
   * operation's outputs precede its {@link #onAnswer}.
   */
  default void onOutput(ReplayOutput output) {}

  /** Called once for each login of a named session, for each refused login, and for its end. */
  default void onSession(ReplaySession change) {}

  /**
   * Called for the first record after a forced promotion. Operations that were answered since the
   * preceding record may be missing from the journal.
   */
  default void onForcedPromotion(long sequence, long timestampNs) {}
}
