package io.hotpair.engine.kernel.watchdog.registration;

import io.hotpair.engine.kernel.model.ProcessIds;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.WireVersions;
import io.hotpair.engine.kernel.watchdog.ports.Register;
import io.hotpair.engine.kernel.watchdog.ports.WatchdogEvents;
import io.hotpair.engine.kernel.watchdog.status.RejectionTexts;
import io.hotpair.engine.kernel.watchdog.status.SpentDecisionException;
import io.hotpair.engine.kernel.watchdog.status.WireAwaited;
import io.hotpair.engine.kernel.watchdog.suspicion.WatchdogTimings;

/**
 * Manages the cluster's wire protocol version (I4). The version increases once every configured
 * process supports a newer version. A process may register only if its build is compatible with the
 * cluster's version. A restarted process that is accepted can therefore communicate with all other
 * processes. This class does not allocate in the steady state.
 */
public final class WireRule {
  private final Register register;
  private final Roster roster;
  private final WatchdogEvents events;
  private final long freshNs;
  private final long configured;
  private final Supported[] supported = new Supported[ProcessIds.LIMIT];
  private final long startedNs;
  private long checkedAtNs;
  private WireAwaited awaited = new WireAwaited(0, 0, 0, 0);
  private boolean isReported = true;

  /** The versions that a process last reported. */
  private static final class Supported {
    private long incarnation;
    private int oldest;
    private int newest;
    private long atNs;
  }

  public WireRule(
      Register register,
      Roster roster,
      WatchdogEvents events,
      WatchdogTimings timings,
      long nowNs) {
    this.register = register;
    this.roster = roster;
    this.events = events;
    freshNs = timings.takeoverPatienceNs(); // Standbys poll four times in this period.
    startedNs = nowNs;
    checkedAtNs = nowNs;
    long all = ((1L << roster.watchdogs()) - 1) << ProcessIds.watchdog(0);
    for (int id = 0; id < ProcessIds.LIMIT; id++) {
      supported[id] = new Supported();
      all |= register.nodeIds().contains(id) || roster.observerIds().contains(id) ? 1L << id : 0;
    }
    configured = all;
  }

  /**
   * Records a process's supported versions. A late message from an earlier process must not
   * overwrite its successor's versions.
   */
  public void onSpeaks(int speaker, long incarnation, int oldest, int newest, long nowNs) {
    Supported last = supported[speaker];
    if (incarnation >= last.incarnation || !isHeard(speaker, nowNs)) {
      last.incarnation = incarnation;
      last.oldest = oldest;
      last.newest = newest;
      last.atNs = nowNs;
    }
  }

  /**
   * Records the supported versions of a newly registered process. They replace the versions of the
   * node's previous process.
   */
  void onRegistered(RegistrationRequest request, long incarnation, long nowNs) {
    onSpeaks(
        request.nodeId(), incarnation, request.wire().oldest(), request.wire().newest(), nowNs);
  }

  /**
   * Returns the wire protocol version that the cluster has after this process registers. For the
   * cluster's first process, this is the highest version that both the process and this watchdog
   * support.
   */
  int versionWith(RegistrationRequest request) {
    return version() != 0 ? version() : Math.min(request.wire().newest(), roster.wire().newest());
  }

  /** Returns why a process's build is not allowed to register, or null if it is allowed. */
  String objection(RegistrationRequest request, long nowNs) {
    WireVersions own = request.wire();
    String name = ProcessIds.name(request.nodeId()) + " (" + request.storage().label() + ")";
    String objection = own.objection(name, version());
    if (objection == null && own.newest() < roster.wire().oldest()) {
      // Such a build is two releases behind, but its frames look like those of the last (V1).
      int needed = Math.max(version(), roster.wire().oldest());
      objection = RejectionTexts.noCommonWire(request, roster.speakerId(), roster.wire(), needed);
    }
    for (int id = 0; id < ProcessIds.LIMIT && objection == null; id++) {
      Supported other = supported[id];
      boolean isThere = id != request.nodeId() && isHeard(id, nowNs) && other.oldest <= version();
      if (isThere && (other.oldest > own.newest() || other.newest < own.oldest())) {
        objection =
            RejectionTexts.noCommonWire(
                request, id, new WireVersions(other.oldest, other.newest), version());
      }
    }
    return objection;
  }

  /** Raises the version when possible. Only the active watchdog calls this. */
  public void onTick(long nowNs) {
    if (nowNs - checkedAtNs < freshNs / 8 || version() == 0) {
      return;
    }
    checkedAtNs = nowNs;
    update(nowNs);
    if (awaited.isPending() && !awaited.isBlocked()) {
      rise(nowNs);
    }
    // Just after the start, every process would be reported as absent.
    if (nowNs - startedNs >= freshNs && !isReported) {
      report(nowNs);
    }
  }

  /**
   * Raises the wire protocol version on an operator's request, without waiting for the given absent
   * processes. The request names the new version, so repeating it has no further effect (I5).
   *
   * @throws SpentDecisionException if the cluster already has that version.
   * @throws IllegalArgumentException if that version is not pending.
   * @throws IllegalStateException if the upgrade also waits for other processes.
   */
  public void raise(int next, long without, long nowNs) {
    if (next <= version()) {
      throw new SpentDecisionException(
          "the cluster already uses wire protocol version " + version());
    }
    update(nowNs);
    if (version() == 0 || next != awaited.next()) {
      throw new IllegalArgumentException(
          "wire protocol version "
              + next
              + " is not pending. Once a newer build runs, 'hotpair status' shows the pending version");
    }
    if (awaited.older() != 0 || (awaited.away() & ~without) != 0) {
      throw new IllegalStateException(awaited.text());
    }
    rise(nowNs);
  }

  private void rise(long nowNs) {
    assert awaited.next() == version() + 1 && awaited.older() == 0
        : "the version rises by one, and excludes no running process";
    register.keep(register.metadata().withWire(awaited.next()));
    update(nowNs);
    report(nowNs);
  }

  private void report(long nowNs) {
    isReported = true;
    events.wire(awaited, nowNs);
  }

  private void update(long nowNs) {
    onSpeaks(roster.speakerId(), 0, roster.wire().oldest(), roster.wire().newest(), nowNs);
    int version = version();
    long away = 0;
    long older = 0;
    for (int id = 0; id < ProcessIds.LIMIT; id++) {
      if (WireAwaited.has(configured, id)) {
        away |= isHeard(id, nowNs) ? 0 : 1L << id;
        older |= isHeard(id, nowNs) && supported[id].newest <= version ? 1L << id : 0;
      }
    }
    boolean isAnyNewer = (away | older) != configured;
    if (isAnyNewer) {
      set(version, version + 1, away, older);
    } else {
      set(version, version, 0, 0);
    }
  }

  private void set(int version, int next, long away, long older) {
    if (version != awaited.version()
        || next != awaited.next()
        || away != awaited.away()
        || older != awaited.older()) {
      awaited = new WireAwaited(version, next, away, older);
      isReported = false;
    }
  }

  /** Ensures that the upgrade status is reported again when this watchdog next becomes active. */
  public void onStepDown() {
    isReported = false;
  }

  /** Returns whether a node or a standby watchdog has recently reported its versions. */
  public boolean isHeard(int speaker, long nowNs) {
    return supported[speaker].newest != 0 && nowNs - supported[speaker].atNs < freshNs;
  }

  public int version() {
    return register.metadata().wireVersion();
  }
}
