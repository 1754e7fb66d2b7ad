package io.hotpair.engine.kernel.model;

import io.hotpair.engine.service.HistoryLoss.Cause;
import java.util.List;

/**
 * The latest event that may have lost committed records (R3, H2). It is stored with the view.
 *
 * @param epoch the last epoch that may have begun without some committed records, or 0.
 */
public record LastLoss(long epoch, Cause cause, State state) {
  public static final LastLoss NONE = new LastLoss(0, Cause.UNKNOWN, State.CONFIRMED);

  private static final int STATE_SHIFT = 6;

  /** The index is the stored code, so only append to these two lists. */
  private static final List<Cause> CAUSES =
      List.of(
          Cause.UNKNOWN,
          Cause.POWER_FAILURE,
          Cause.FORCED_PROMOTION,
          Cause.ACCEPTED_MOVE,
          Cause.ACCEPTED_REPLAY,
          Cause.ROLLBACK,
          Cause.RESTORE,
          Cause.IMPORT);

  private static final List<State> STATES =
      List.of(State.CONFIRMED, State.UNCONFIRMED, State.DECLARED);

  /** What is still to be done. */
  public enum State {
    CONFIRMED,

    /** No operator has decided this loss, or an earlier one, and none has taken note of it yet. */
    UNCONFIRMED,

    /** An operator has caused a further loss, whose epoch is the next one that is issued. */
    DECLARED
  }

  /** The inverse of {@link #code}. Release 0.5.0 stores no code, which reads as 0. */
  public static LastLoss of(long epoch, int code) {
    int state = code >> STATE_SHIFT;
    return new LastLoss(
        epoch,
        causeOf(code % (1 << STATE_SHIFT)),
        state < STATES.size() ? STATES.get(state) : State.CONFIRMED);
  }

  /** The inverse of {@link #codeOf}. A later release's cause is unknown. */
  public static Cause causeOf(int code) {
    return code >= 0 && code < CAUSES.size() ? CAUSES.get(code) : Cause.UNKNOWN;
  }

  public static int codeOf(Cause cause) {
    return CAUSES.indexOf(cause);
  }

  /** Returns the cause and the state, in one byte. */
  public short code() {
    return (short) ((STATES.indexOf(state) << STATE_SHIFT) | codeOf(cause));
  }

  /**
   * Returns the loss that begins with an epoch. A declared cause prevails, because it explains what
   * the watchdog has found. An operator's decision confirms itself, but no earlier loss (R1).
   */
  public LastLoss then(long nextEpoch, Cause found) {
    if (isDeclared()) {
      return new LastLoss(nextEpoch, cause, State.CONFIRMED);
    }
    return new LastLoss(nextEpoch, found, found == Cause.POWER_FAILURE ? State.UNCONFIRMED : state);
  }

  public LastLoss declared(Cause declared) {
    return new LastLoss(epoch, declared, State.DECLARED);
  }

  public LastLoss confirmed() {
    return new LastLoss(epoch, cause, State.CONFIRMED);
  }

  /** Returns a copy for a register without a view, which only keeps what is still to be done. */
  public LastLoss withoutEpoch() {
    return new LastLoss(0, cause, state);
  }

  public boolean isDeclared() {
    return state == State.DECLARED;
  }

  public boolean isUnconfirmed() {
    return state == State.UNCONFIRMED;
  }
}
