package io.hotpair.engine.kernel.watchdog;

import io.hotpair.engine.kernel.model.Invariants;
import io.hotpair.engine.kernel.watchdog.ports.WatchdogEvents;
import io.hotpair.engine.kernel.watchdog.status.Blocker;
import io.hotpair.engine.kernel.watchdog.status.BlockerTexts;
import io.hotpair.engine.kernel.watchdog.status.WatchdogState;
import java.util.Optional;

/** Holds the watchdog's state. Every transition is checked and logged here, and nowhere else. */
final class StateMachine {
  private final WatchdogEvents events;
  private WatchdogState state = WatchdogState.STARTING;
  private long deadlineNs;
  private Blocker blocker;
  private String blockerText = "";

  StateMachine(WatchdogEvents events) {
    this.events = events;
  }

  /**
   * Enters a state that has neither a deadline nor a blocker. Does nothing if that state is already
   * the current state.
   */
  void enter(WatchdogState next, long nowNs) {
    Invariants.check(!next.hasDeadline() && !next.isBlocked(), "the state is steady");
    transition(next, nowNs);
  }

  /** Enters a state with a deadline. Staying in that state does not extend the deadline. */
  void await(WatchdogState next, long timeoutNs, long nowNs) {
    Invariants.check(next.hasDeadline(), "the state has a deadline");
    if (next != state) {
      deadlineNs = nowNs + timeoutNs;
      transition(next, nowNs);
    }
  }

  /** Enters a blocked state, or stays in it. The blocker is reported whenever it changes. */
  void block(WatchdogState next, Blocker cause, long nowNs) {
    Invariants.check(next.isBlocked(), "the state is a blocked one");
    transition(next, nowNs);
    if (!cause.equals(blocker)) {
      blocker = cause;
      blockerText = BlockerTexts.describe(cause);
      events.blocked(cause, nowNs);
    }
  }

  private void transition(WatchdogState next, long nowNs) {
    WatchdogState previous = state;
    if (next == previous) {
      return;
    }
    if (!previous.successors().contains(next)) {
      throw new AssertionError("illegal watchdog transition from " + previous + " to " + next);
    }
    state = next;
    events.stateChanged(previous, next, nowNs);
    // A late heartbeat must not make the operator's notice disappear and come back.
    if (blocker != null && !next.isBlocked() && next != WatchdogState.CONFIRMING) {
      blocker = null;
      blockerText = "";
      events.resumed(nowNs);
    }
  }

  WatchdogState state() {
    return state;
  }

  boolean is(WatchdogState expected) {
    return state == expected;
  }

  /** The deadline of the current state, which must have one. */
  long deadlineNs() {
    Invariants.check(state.hasDeadline(), "the state has a deadline");
    return deadlineNs;
  }

  /** Whether the current state has a deadline that has passed. */
  boolean isOverdue(long nowNs) {
    return state.hasDeadline() && nowNs - deadlineNs >= 0;
  }

  /** Returns the last reported blocker, or empty if there is none or it has been resolved. */
  Optional<Blocker> blocker() {
    return Optional.ofNullable(blocker);
  }

  /**
   * Returns the current blocker as text, for nodes to pass on to their clients. The text is empty
   * if there is no blocker.
   */
  String blockerText() {
    return blockerText;
  }
}
