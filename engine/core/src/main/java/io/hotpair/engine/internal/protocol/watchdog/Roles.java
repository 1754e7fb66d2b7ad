package io.hotpair.engine.internal.protocol.watchdog;

/** Switches a watchdog between the active role and the standby role. */
final class Roles {
  private final SharedParts parts;
  private final ActiveRole active;
  private Role current;

  /** Starts in the active role if the register is usable, and otherwise in the standby role. */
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

  /** Returns the active role's object. It keeps its state even while the watchdog is a standby. */
  ActiveRole active() {
    return active;
  }

  boolean isActive() {
    return current == active;
  }

  /**
   * Handles a ballot that a process has reported, after {@link Timelines} has seen the report. An
   * active watchdog becomes a standby if the ballot or the timeline is newer than its own (W5). It
   * also does so if an abandoned journal has a higher epoch, because only a takeover may raise its
   * numbers (R2).
   */
  void onBallot(long ballot, long nowNs) {
    Register register = parts.register();
    Timelines timelines = parts.timelines();
    boolean isOutnumbered =
        timelines.abandonedEpoch() > register.read().epoch()
            && !parts.machine().is(WatchdogState.FORCING);
    boolean isAbandoned = !timelines.current().is(register.metadata().timeline());
    if (isActive() && (ballot > register.id() || isAbandoned || isOutnumbered)) {
      stepDown(new Reason.RegisterSuperseded(), nowNs);
    }
  }

  /**
   * Switches to the standby role. If no node turns out to have a stored view, the standby reports
   * {@code cause} as the reason why it is blocked.
   */
  void stepDown(Reason cause, long nowNs) {
    active.onStepDown();
    current = new StandbyRole(parts, this, cause, nowNs);
    parts.events().becameStandby(cause, nowNs);
  }

  /**
   * Writes new content to the register, and switches to the active role. The content's ballot
   * supersedes every other register of the cluster.
   */
  void activate(RegisterContent content, GrantReason reason, long nowNs) {
    Register register = parts.register();
    Invariants.check(content.ballot() > register.id(), "ballots only rise");
    register.takeOver(
        content.ballot(),
        content.clusterId(),
        content.view(),
        content.former(),
        content.metadata());
    parts.timelines().enter(register.metadata().timeline());
    current = active;
    active.onActivated(content.view(), reason, nowNs);
  }
}
