package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.internal.protocol.suspicion.StuckReason;
import io.hotpair.engine.internal.protocol.watchdog.GrantReason;
import io.hotpair.engine.internal.protocol.watchdog.RegisterException;
import io.hotpair.engine.internal.protocol.watchdog.Roster;
import io.hotpair.engine.internal.protocol.watchdog.WatchdogEvents;
import io.hotpair.engine.internal.protocol.watchdog.WireAwaited;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.ClusterId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes the watchdog's events into the log, and counts some. */
final class LoggedEvents implements WatchdogEvents {
  /** On a shared machine shorter stalls are so many that the counter must do. */
  private static final long LOGGED_STALL_NS = 50_000_000;

  private final EventLog log;
  private final FileRegister register;
  private final WatchdogCounters counters;
  private final WatchdogNotices notices;
  private final TurnedAway turnedAway;
  private final Roster roster;
  private int wireVersion;

  LoggedEvents(EventLog log, FileRegister register, WatchdogCounters counters, Roster roster) {
    this.roster = roster;
    this.log = log;
    this.register = register;
    this.counters = counters;
    turnedAway = new TurnedAway(log);
    notices = new WatchdogNotices(log.notices(), register.nodeIds(), register.read());
  }

  /** Time passes; to be called now and then. */
  void onTime(int pairsWireVersion, long nowNs) {
    turnedAway.onTime(nowNs);
    if (pairsWireVersion != wireVersion) {
      wireVersion = pairsWireVersion;
      notices.onOwnBuild(roster.objection(wireVersion));
    }
  }

  @Override
  public void letIn(int nodeId, long incarnation, String place, long atNs) {
    log.event("letIn", "node", nodeId, "incarnation", incarnation, "place", place);
    turnedAway.onLetIn(nodeId);
  }

  @Override
  public void turnedAway(int nodeId, String why, long atNs) {
    turnedAway.onRefused(nodeId, why, atNs);
  }

  @Override
  public void heard(int nodeId, long incarnation, long atNs) {
    log.event("heard", "node", nodeId, "incarnation", incarnation);
  }

  @Override
  public void unknownNode(int nodeId, long incarnation, long atNs) {
    log.event("unknownNode", "node", nodeId, "incarnation", incarnation);
    notices.onUnknown(nodeId);
  }

  @Override
  public void ended(int nodeId, long incarnation, long atNs) {
    log.event("ended", "node", nodeId, "incarnation", incarnation);
  }

  @Override
  public void suspected(int nodeId, long incarnation, long silentNs, long patienceNs, long atNs) {
    counters.onSuspicion();
    log.event(
        "suspected",
        "node",
        nodeId,
        "incarnation",
        incarnation,
        "silentNs",
        silentNs,
        "patienceNs",
        patienceNs);
  }

  @Override
  public void disagreed(int nodeId, int heardByNodeId, long silentNs, long boundNs, long atNs) {
    log.event(
        "disagreed",
        "node",
        nodeId,
        "heardBy",
        heardByNodeId,
        "silentNs",
        silentNs,
        "boundNs",
        boundNs);
  }

  @Override
  public void cleared(int nodeId, long incarnation, long silentNs, long nextPatienceNs, long atNs) {
    counters.onFalseSuspicion();
    log.event(
        "cleared",
        "node",
        nodeId,
        "incarnation",
        incarnation,
        "silentNs",
        silentNs,
        "patienceNs",
        nextPatienceNs);
  }

  @Override
  public void stuck(int nodeId, long incarnation, StuckReason why, long stuckNs, long atNs) {
    counters.onSuspicion();
    log.event("stuck", "node", nodeId, "incarnation", incarnation, "why", why, "stuckNs", stuckNs);
  }

  @Override
  public void granted(View view, GrantReason why, int nodeId, long atNs) {
    counters.onViewChange();
    log.event(
        "granted",
        "why",
        why,
        "node",
        nodeId,
        "version",
        view.version(),
        "epoch",
        view.epoch(),
        "primary",
        view.primaryId(),
        "members",
        members(view),
        "decidedAtNs",
        atNs,
        "forceNs",
        register.lastForceNs());
    notices.onView(view, why);
  }

  @Override
  public void adopted(int nodeId, long incarnation, long version, long atNs) {
    log.event("adopted", "node", nodeId, "incarnation", incarnation, "version", version);
  }

  @Override
  public void waitingFor(List<Integer> nodeIds, String why, long atNs) {
    log.event("waitingFor", "nodes", nodeIds, "why", why);
    notices.onWaiting(nodeIds, why);
  }

  @Override
  public void refused(String why, long atNs) {
    boolean isEmpty = register.id() == 0 && register.clusterId() == ClusterId.UNKNOWN;
    // Who is not alone may wait without a register until there is something to take over.
    if (isEmpty && roster.watchdogs() == 1) {
      // Most likely it is another directory than it should be.
      throw new RegisterException(register.path() + ": " + why);
    }
    log.event("refused", "why", why);
    notices.onRefused(why, isEmpty);
  }

  @Override
  public void resumed(long atNs) {
    log.event("resumed");
    notices.onResumed();
  }

  @Override
  public void forced(View view, String whatMayBeLost, long atNs) {
    log.event("forced", "version", view.version(), "mayBeLost", whatMayBeLost);
  }

  @Override
  public void ownStall(long gapNs, long atNs) {
    counters.onStall();
    if (gapNs >= LOGGED_STALL_NS) {
      log.event("ownStall", "gapNs", gapNs);
    }
  }

  @Override
  public void allSilent(long silentNs, long atNs) {
    log.event("allSilent", "silentNs", silentNs);
    notices.onAllSilent();
  }

  @Override
  public void heardAgain(long atNs) {
    log.event("heardAgain");
    notices.onHeardAgain();
  }

  @Override
  public void wire(WireAwaited awaited, long atNs) {
    log.event(
        "wire",
        "version",
        awaited.version(),
        "wayBackOpen",
        awaited.isWayBackOpen(),
        "waitsFor",
        awaited.processes());
    notices.onWire(awaited);
  }

  @Override
  public void standsBy(String why, long atNs) {
    notices.onStandingBy();
    log.event(why.isEmpty() || register.id() == 0 ? "standsBy" : "refused", "why", why);
  }

  @Override
  public void registerMoved(View view, long atNs) {
    log.event("registerMoved", "version", view.version(), "members", members(view));
    notices.onRegisterMoved();
  }

  private static Map<Integer, Long> members(View view) {
    Map<Integer, Long> members = new TreeMap<>();
    for (Member member : view.members()) {
      members.put(member.nodeId(), member.incarnation());
    }
    return members;
  }
}
