package io.hotpair.gateway;

import io.hotpair.engine.session.NameGate;

/**
 * Decides whether a login takes a session from its current connection (G2).
 *
 * <p>A login that will be rejected must evict nobody, so its token and number are checked first. A
 * login may also have waited in a frozen gateway, while its client has gone elsewhere. The client
 * must therefore show that it is still there <i>after</i> the gateway has seen the session's state.
 * If the session changes hands after that, the cluster refuses the opening, and the check repeats.
 */
final class LoginCheck implements NameGate {
  /** Gives a reset 300 ms to arrive. */
  private static final int PROBES = 4;

  private final Position from;
  private final LoginRequest.Mode mode;
  private final Downstream downstream;
  private State state = State.UNCHECKED;
  private int probes;

  private enum State {
    UNCHECKED,
    /** An ordinary client cannot be asked. Its connection must only turn out to be open. */
    READING,
    CHALLENGED,
    /** The session has changed since the challenge, so the confirmation will not count. */
    OUTDATED,
    CONFIRMED
  }

  LoginCheck(Position from, LoginRequest.Mode mode, Downstream downstream) {
    this.from = from;
    this.mode = mode;
    this.downstream = downstream;
  }

  @Override
  public void onNameInUse(long holderId, long lastApplied) {
    if (!isTokenValid(holderId)) {
      reject(
          "This token is not the session's. Another client has taken the session over, or the"
              + " cluster has LOST history. If this client should continue, reconcile its state,"
              + " then log in with a blank session field.");
    } else if (requireHistory(lastApplied)) {
      askForSignOfLife();
    }
  }

  private boolean isTokenValid(long holderId) {
    if (from.token().isEmpty()) {
      return true;
    }
    long token = from.token().getAsLong();
    return mode == LoginRequest.Mode.TAKEOVER
        ? HistoryToken.haveSameHistory(token, holderId)
        : token == holderId;
  }

  /** Rejects the login and returns false if the client has answers that the cluster lacks. */
  boolean requireHistory(long lastApplied) {
    boolean isComplete = from.next() <= lastApplied + 1;
    if (!isComplete) {
      reject(
          "The cluster has LOST the operations from "
              + (lastApplied + 1)
              + " on, after a restore, a forced promotion or a power failure, or never had them."
              + " Undo their effects, then log in with a blank session field.");
    }
    return isComplete;
  }

  private void reject(String why) {
    downstream.end(new Ending(Ending.Code.HISTORY_DIFFERS, why));
  }

  private void askForSignOfLife() {
    if (!mode.isExclusive()) {
      state = State.READING;
      probes = 0;
    } else if (isAwaitingConfirmation()) {
      state = State.OUTDATED;
    } else {
      challenge();
    }
  }

  private void challenge() {
    state = State.CHALLENGED;
    downstream.challenge();
  }

  boolean isAwaitingConfirmation() {
    return state == State.CHALLENGED || state == State.OUTDATED;
  }

  void onStillConnected() {
    if (state == State.READING) {
      state = State.CONFIRMED;
    }
  }

  /**
   * A closed socket answers a heartbeat with a reset, and the next heartbeat ends the connection.
   */
  void probe() {
    if (state == State.READING && probes++ < PROBES) {
      downstream.heartbeat();
    } else {
      onStillConnected();
    }
  }

  /** Handles a Login Confirmation. Returns false if none was due. */
  boolean onConfirmation() {
    boolean isDue = isAwaitingConfirmation();
    if (state == State.OUTDATED && !downstream.isAccepted()) {
      challenge();
    } else if (isDue) {
      state = State.CONFIRMED;
    }
    return isDue;
  }

  @Override
  public boolean mayOpen() {
    return state == State.CONFIRMED && downstream.ending() == null;
  }
}
