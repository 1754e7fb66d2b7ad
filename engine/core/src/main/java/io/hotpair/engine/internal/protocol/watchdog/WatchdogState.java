package io.hotpair.engine.internal.protocol.watchdog;

import java.util.EnumSet;
import java.util.Set;

/**
 * The states of a watchdog, and the legal transitions between them. A state is steady, has a
 * deadline, or is blocked with a reason and a remedy, so no wait is silent (L2). The same table is
 * in docs/protocol.md.
 */
public enum WatchdogState {
  /** The watchdog has not yet looked at its register. It leaves this state in its constructor. */
  STARTING(Kind.STEADY),

  /** The watchdog is active and has nothing to decide. */
  ACTIVE(Kind.STEADY),
  /** The next view is due, but needs a recent heartbeat from a node first. */
  CONFIRMING(Kind.TIMED),
  /** No node can serve until a missing node returns or an operator acts. */
  BLOCKED(Kind.BLOCKED),
  /** A forced promotion has begun, and its node has yet to register. */
  FORCING(Kind.TIMED),

  /** The watchdog is a standby, and is asking the nodes which watchdog and view they follow. */
  DISCOVERING(Kind.TIMED),
  /** The nodes report that another watchdog is active. */
  STANDBY(Kind.STEADY),
  /** All members have lost the active watchdog. Earlier standbys in the list go first (W6). */
  CANDIDATE(Kind.TIMED),
  /** The watchdog has drawn a ballot, and is collecting the members' promises (W3). */
  PREPARING(Kind.TIMED),
  /** A promise is overdue. The watchdog keeps asking with the same ballot. */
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
      case DISCOVERING -> EnumSet.of(FORCING, STANDBY, CANDIDATE, TAKEOVER_BLOCKED);
      case STANDBY -> EnumSet.of(FORCING, DISCOVERING, CANDIDATE, TAKEOVER_BLOCKED);
      case CANDIDATE -> EnumSet.of(FORCING, DISCOVERING, STANDBY, PREPARING, TAKEOVER_BLOCKED);
      case PREPARING -> EnumSet.of(ACTIVE, FORCING, DISCOVERING, PREPARE_BLOCKED);
      case PREPARE_BLOCKED -> EnumSet.of(ACTIVE, FORCING, DISCOVERING);
      case TAKEOVER_BLOCKED -> EnumSet.of(FORCING, STANDBY, CANDIDATE);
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
