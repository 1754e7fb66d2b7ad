package io.hotpair.engine.kernel.watchdog.status;

import java.util.EnumSet;
import java.util.Set;

/**
 * The states of a watchdog, and the legal transitions between them. Every state in which the
 * watchdog waits either has a deadline, or reports a reason and a remedy to the operator (L2).
 * docs/internals/protocol.md lists the same transitions.
 */
public enum WatchdogState {
  /** The watchdog has not yet looked at its register. It leaves this state in its constructor. */
  STARTING(Kind.STEADY),

  /** The watchdog is active and has nothing to decide. */
  ACTIVE(Kind.STEADY),
  /**
   * The view must change, but the watchdog is waiting for a recent heartbeat from a node before it
   * chooses the new view.
   */
  CONFIRMING(Kind.TIMED),
  /** No node can serve until a missing node returns or an operator acts. */
  BLOCKED(Kind.BLOCKED),
  /** A forced promotion has begun, and the watchdog is waiting for the chosen node to register. */
  FORCING(Kind.TIMED),

  /** The watchdog is a standby, and is asking the nodes which watchdog and view they follow. */
  DISCOVERING(Kind.TIMED),
  /** The nodes report that another watchdog is active. */
  STANDBY(Kind.STEADY),
  /**
   * All members have lost contact with the active watchdog. This standby waits briefly, so that
   * standbys earlier in the configured list can take over first (W6).
   */
  CANDIDATE(Kind.TIMED),
  /**
   * The standby has chosen a ballot for a takeover, and is collecting the members' promises to
   * accept that ballot (W3).
   */
  PREPARING(Kind.TIMED),
  /**
   * The takeover is blocked, because a node's promise has not arrived in time. The watchdog keeps
   * requesting promises for the same ballot.
   */
  PREPARE_BLOCKED(Kind.BLOCKED),
  /** No watchdog is active, and this one cannot begin a takeover. */
  TAKEOVER_BLOCKED(Kind.BLOCKED);

  private enum Kind {
    STEADY,
    TIMED,
    BLOCKED
  }

  private final Kind kind;

  WatchdogState(Kind kind) {
    this.kind = kind;
  }

  /** The states that may follow this one. */
  public Set<WatchdogState> successors() {
    return switch (this) {
      case STARTING -> EnumSet.of(ACTIVE, DISCOVERING);
      case ACTIVE -> EnumSet.of(CONFIRMING, BLOCKED, FORCING, DISCOVERING);
      case CONFIRMING -> EnumSet.of(ACTIVE, BLOCKED, FORCING, DISCOVERING);
      case BLOCKED -> EnumSet.of(ACTIVE, CONFIRMING, FORCING, DISCOVERING);
      case FORCING -> EnumSet.of(ACTIVE, DISCOVERING);
      case DISCOVERING -> EnumSet.of(ACTIVE, FORCING, STANDBY, CANDIDATE, TAKEOVER_BLOCKED);
      case STANDBY -> EnumSet.of(FORCING, DISCOVERING, CANDIDATE, TAKEOVER_BLOCKED);
      case CANDIDATE -> EnumSet.of(FORCING, DISCOVERING, STANDBY, PREPARING, TAKEOVER_BLOCKED);
      case PREPARING -> EnumSet.of(ACTIVE, FORCING, DISCOVERING, PREPARE_BLOCKED);
      case PREPARE_BLOCKED -> EnumSet.of(ACTIVE, FORCING, DISCOVERING);
      case TAKEOVER_BLOCKED -> EnumSet.of(ACTIVE, FORCING, STANDBY, CANDIDATE);
    };
  }

  /** Whether the watchdog may grant views and register processes in this state. */
  public boolean isActive() {
    return this == ACTIVE || this == CONFIRMING || this == BLOCKED || this == FORCING;
  }

  /** Whether the state ends at a deadline, if nothing ends it earlier. */
  public boolean hasDeadline() {
    return kind == Kind.TIMED;
  }

  /** Whether the state has a {@link Blocker}. */
  public boolean isBlocked() {
    return kind == Kind.BLOCKED;
  }
}
