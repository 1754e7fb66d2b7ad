package io.hotpair.engine.internal.protocol.watchdog;

/** Switches a watchdog between its two roles. */
final class Roles {
  private final SharedParts parts;
  private final ActiveRole active;
  private Role current;

  /** Starts as a standby unless the register is known to be usable. */
  Roles(SharedParts parts, long nowNs) {
    this.parts = parts;
    active = new ActiveRole(parts, this, nowNs);
    current = active;
    Register register = parts.register();
    int wireVersion = register.metadata().wireVersion();
    if (register.id() == 0) {
      stepDown(new Reason.RegisterMissing(), nowNs);
    } else if (register.isMoved()) {
      stepDown(new Reason.RegisterMoved(register.read().version()), nowNs);
    } else if (!parts.roster().supports(wireVersion)) {
      // The version may have risen under another watchdog. The nodes' answers will show that.
      stepDown(new Reason.WireUnsupported(parts.roster().wire(), wireVersion), nowNs);
    } else {
      parts.machine().enter(WatchdogState.ACTIVE, nowNs);
    }
  }

  Role current() {
    return current;
  }

  /** The active role, which keeps its tables while the watchdog is a standby. */
  ActiveRole active() {
    return active;
  }

  boolean isActive() {
    return current == active;
  }

  /** A node follows this ballot. If it is higher than the register's, stops granting (W5). */
  void onBallot(long ballot, long nowNs) {
    if (ballot > parts.register().id() && isActive()) {
      stepDown(new Reason.RegisterSuperseded(), nowNs);
    }
  }

  /** Becomes a standby. The cause blocks the watchdog if no node turns out to have a view. */
  void stepDown(Reason cause, long nowNs) {
    active.onStepDown();
    current = new StandbyRole(parts, this, cause, nowNs);
    parts.events().becameStandby(cause, nowNs);
  }

  /** Writes a new ballot to the register, which supersedes every other register, and uses it. */
  void activate(RegisterContent content, GrantReason reason, long nowNs) {
    Register register = parts.register();
    Invariants.check(content.ballot() > register.id(), "ballots only rise");
    register.takeOver(
        content.ballot(),
        content.clusterId(),
        content.view(),
        content.former(),
        content.metadata());
    current = active;
    active.onActivated(content.view(), reason, nowNs);
  }
}
