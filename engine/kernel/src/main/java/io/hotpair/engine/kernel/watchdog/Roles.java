package io.hotpair.engine.kernel.watchdog;

import io.hotpair.engine.kernel.model.Invariants;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.kernel.watchdog.ports.WatchdogPorts;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.kernel.watchdog.status.GrantReason;
import io.hotpair.engine.kernel.watchdog.status.Reason;
import io.hotpair.engine.kernel.watchdog.status.WatchdogState;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeWatch;
import io.hotpair.engine.kernel.watchdog.suspicion.WatchdogTimings;
import io.hotpair.engine.kernel.watchdog.takeover.RegisterContent;
import io.hotpair.engine.kernel.watchdog.takeover.Timelines;

/** Switches a watchdog between the active role and the standby role. */
final class Roles {
  private final WatchdogPorts ports;
  private final ObservedCluster cluster;
  private final Roster roster;
  private final WatchdogTimings timings;
  private final StateMachine machine;
  private final CurrentView view;
  private final ActiveRole active;
  private Role current;

  /** The last timeline for which {@link #isPremature} has begun to wait. */
  private Timeline awaited = Timeline.ROOT;

  private long awaitedSinceNs;

  /** Starts in the active role if the register is usable, and otherwise in the standby role. */
  Roles(
      WatchdogPorts ports,
      ObservedCluster cluster,
      Roster roster,
      WatchdogTimings timings,
      long nowNs) {
    this.ports = ports;
    this.cluster = cluster;
    this.roster = roster;
    this.timings = timings;
    machine = new StateMachine(ports.events());
    view = new CurrentView(ports.register().read());
    active = new ActiveRole(ports, cluster, this, timings, nowNs);
    current = active;
    Register register = ports.register();
    int wireVersion = register.metadata().wireVersion();
    if (register.id() == 0) {
      stepDown(new Reason.RegisterMissing(), nowNs);
    } else if (register.isMoved()) {
      stepDown(new Reason.RegisterMoved(register.read().version()), nowNs);
    } else if (!roster.supports(wireVersion)) {
      // The version may have risen under another watchdog. The nodes' answers will show that.
      stepDown(new Reason.WireUnsupported(roster.wire(), wireVersion), nowNs);
    } else {
      machine.enter(WatchdogState.ACTIVE, nowNs);
    }
  }

  StateMachine machine() {
    return machine;
  }

  CurrentView view() {
    return view;
  }

  Roster roster() {
    return roster;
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
    Register register = ports.register();
    Timelines timelines = cluster.timelines();
    boolean isOutnumbered =
        timelines.abandonedEpoch() > register.read().epoch() && !machine.is(WatchdogState.FORCING);
    boolean isAbandoned = !timelines.current().is(register.metadata().timeline());
    if (isActive() && (ballot > register.id() || isAbandoned || isOutnumbered)) {
      stepDown(new Reason.RegisterSuperseded(), nowNs);
    }
  }

  /**
   * Returns whether to drop a message of the abandoned side, because its numbers would cause a
   * takeover before the primary has stored the new timeline. That takeover would start from the
   * abandoned view, and so void the operator's decision. The sender repeats its message.
   */
  boolean isPremature(Timeline timeline, long ballot, long lastEpoch, long nowNs) {
    Register register = ports.register();
    Timeline own = register.metadata().timeline();
    if (!isActive()
        || !own.descendsFrom(timeline)
        || (ballot <= register.id() && lastEpoch <= register.read().epoch())) {
      return false;
    }
    if (!own.is(awaited)) {
      awaited = own;
      awaitedSinceNs = nowNs;
    }
    NodeWatch primary = cluster.nodes().find(register.read().primaryId());
    return primary != null
        && !primary.report().timeline().is(own)
        && nowNs - awaitedSinceNs < timings.startPatienceNs();
  }

  /**
   * Switches to the standby role. If no node turns out to have a stored view, the standby reports
   * {@code cause} as the reason why it is blocked.
   */
  void stepDown(Reason cause, long nowNs) {
    active.onStepDown();
    current = new StandbyRole(ports, cluster, this, timings, cause, nowNs);
    ports.events().becameStandby(cause, nowNs);
  }

  /**
   * Writes new content to the register, and switches to the active role. The content's ballot
   * supersedes every other register of the cluster.
   */
  void activate(RegisterContent content, GrantReason reason, long nowNs) {
    Register register = ports.register();
    Invariants.check(content.ballot() > register.id(), "ballots only rise");
    register.takeOver(
        content.ballot(),
        content.clusterId(),
        content.view(),
        content.former(),
        content.metadata());
    cluster.timelines().enter(register.metadata().timeline());
    current = active;
    active.onActivated(content.view(), reason, nowNs);
  }
}
