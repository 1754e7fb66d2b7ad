package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.SpeakerIds;
import io.hotpair.engine.internal.protocol.identity.WireVersions;
import io.hotpair.engine.internal.protocol.suspicion.WatchdogTimings;

/**
 * The pair's version of the wire (I4). It rises once every configured process speaks a newer one,
 * and only builds that speak it are let in; so whoever was away, with whichever build it had, finds
 * a pair that hears it. Allocates nothing while nothing changes.
 */
final class WireRule {
  private final Register register;
  private final Roster roster;
  private final WatchdogEvents events;
  private final long freshNs;
  private final long configured;
  private final Said[] said = new Said[SpeakerIds.LIMIT];
  private final long startedNs;
  private long lookedAtNs;
  private WireAwaited awaited = new WireAwaited(0, 0, 0, 0);
  private WireAwaited told = awaited;

  /** What a process last said that it speaks. */
  private static final class Said {
    private long incarnation;
    private int oldest;
    private int newest;
    private long atNs;
  }

  WireRule(
      Register register,
      Roster roster,
      WatchdogEvents events,
      WatchdogTimings timings,
      long nowNs) {
    this.register = register;
    this.roster = roster;
    this.events = events;
    freshNs = timings.takeoverPatienceNs(); // those that stand by ask four times in it
    startedNs = nowNs;
    lookedAtNs = nowNs;
    long all = ((1L << roster.watchdogs()) - 1) << SpeakerIds.watchdog(0);
    for (int id = 0; id < SpeakerIds.LIMIT; id++) {
      said[id] = new Said();
      all |= register.nodeIds().contains(id) || roster.observerIds().contains(id) ? 1L << id : 0;
    }
    configured = all;
  }

  /** What an earlier process said may come late, and must not pass for what its successor can. */
  void onSpeaks(int speaker, long incarnation, int oldest, int newest, long nowNs) {
    Said last = said[speaker];
    if (incarnation >= last.incarnation || !isHeard(speaker, nowNs)) {
      last.incarnation = incarnation;
      last.oldest = oldest;
      last.newest = newest;
      last.atNs = nowNs;
    }
  }

  /** From now on its build counts, not that of the process before it. */
  void onLetIn(Claim claim, long incarnation, long nowNs) {
    onSpeaks(claim.nodeId(), incarnation, claim.wire().oldest(), claim.wire().newest(), nowNs);
  }

  /** The pair's version once a process is let in: the first one and this watchdog choose it. */
  int versionWith(Claim claim) {
    return version() != 0 ? version() : Math.min(claim.wire().newest(), roster.wire().newest());
  }

  /** Why a process is not let in with its build; null if it is. */
  String objection(Claim claim, long nowNs) {
    WireVersions own = claim.wire();
    String name = SpeakerIds.name(claim.nodeId()) + " (" + claim.home().label() + ")";
    String objection = own.objection(name, version());
    for (int id = 0; id < SpeakerIds.LIMIT && objection == null; id++) {
      Said other = said[id];
      boolean isThere = id != claim.nodeId() && isHeard(id, nowNs) && other.oldest <= version();
      if (isThere && (other.oldest > own.newest() || other.newest < own.oldest())) {
        objection =
            name
                + " speaks "
                + own
                + ", and "
                + SpeakerIds.name(id)
                + " speaks "
                + new WireVersions(other.oldest, other.newest)
                + ", so they would not hear each other: give the older of them a build that speaks "
                + version();
      }
    }
    return objection;
  }

  /** Time passes for the watchdog that decides. */
  void onTick(long nowNs) {
    if (nowNs - lookedAtNs < freshNs / 8 || version() == 0) {
      return;
    }
    lookedAtNs = nowNs;
    look(nowNs);
    if (awaited.isWayBackOpen() && (awaited.away() | awaited.older()) == 0) {
      rise(nowNs);
    }
    // Right after its start all are away, for all that this watchdog knows.
    if (nowNs - startedNs >= freshNs && awaited != told) {
      tell(nowNs);
    }
  }

  /**
   * An operator says that processes which are away need not be waited for. It names the version, so
   * it counts once (I5).
   *
   * @throws SpentDecisionException if the pair has that version.
   * @throws IllegalArgumentException if it cannot be the next one.
   * @throws IllegalStateException if others are waited for, too.
   */
  void raise(int next, long without, long nowNs) {
    if (next <= version()) {
      throw new SpentDecisionException(
          "the pair's version of the wire is " + version() + " already");
    }
    look(nowNs);
    if (version() == 0 || next != awaited.next()) {
      throw new IllegalArgumentException(
          "no process waits for version "
              + next
              + " of the wire: 'hotpair status' names the one"
              + " that waits, once a newer build runs");
    }
    if (awaited.older() != 0 || (awaited.away() & ~without) != 0) {
      throw new IllegalStateException(awaited.text());
    }
    rise(nowNs);
  }

  private void rise(long nowNs) {
    register.keep(register.ledger().withWire(awaited.next()));
    look(nowNs);
    tell(nowNs);
  }

  private void tell(long nowNs) {
    told = awaited;
    events.wire(awaited, nowNs);
  }

  private void look(long nowNs) {
    onSpeaks(roster.speakerId(), 0, roster.wire().oldest(), roster.wire().newest(), nowNs);
    int version = version();
    long away = 0;
    long older = 0;
    for (int id = 0; id < SpeakerIds.LIMIT; id++) {
      if (WireAwaited.has(configured, id)) {
        away |= isHeard(id, nowNs) ? 0 : 1L << id;
        older |= isHeard(id, nowNs) && said[id].newest <= version ? 1L << id : 0;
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
    }
  }

  /** Another watchdog decides, and says what is waited for; this one says it anew after that. */
  void standBy() {
    told = null;
  }

  private boolean isHeard(int speaker, long nowNs) {
    return said[speaker].newest != 0 && nowNs - said[speaker].atNs < freshNs;
  }

  private int version() {
    return register.ledger().wireVersion();
  }
}
