package io.hotpair.engine.client;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of an {@link AsyncClient}'s state.
 *
 * @param state the stage of the client's lifecycle.
 * @param pending the number of requests whose futures are not complete.
 * @param silence the time since the last sign of a working primary. An idle client probes the
 *     cluster every second, so up to two seconds are normal.
 * @param problem the problem that keeps requests from completing, with its remedy, or null.
 */
public record ClientStatus(State state, int pending, Duration silence, @Nullable String problem) {
  /** The client's lifecycle. The last three states are final. */
  public enum State {
    /** The client is opening its first session, or another one after a loss. Requests queue. */
    CONNECTING,
    /** The session is open. */
    OPEN,
    /** Another process has taken over the session name. */
    FENCED,
    /** The client cannot continue, for the reason in {@link ClientStatus#problem}. */
    FAILED,
    /** The application has closed the client. */
    CLOSED
  }

  /** Returns whether the session is open and there is no problem. */
  public boolean isHealthy() {
    return state == State.OPEN && problem == null;
  }
}
