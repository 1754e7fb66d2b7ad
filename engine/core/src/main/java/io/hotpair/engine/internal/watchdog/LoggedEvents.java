package io.hotpair.engine.internal.watchdog;

import io.hotpair.engine.events.EventLog;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.events.Notices;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.watchdog.ports.RegisterException;
import io.hotpair.engine.kernel.watchdog.ports.WatchdogEvents;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.kernel.watchdog.status.Blocker;
import io.hotpair.engine.kernel.watchdog.status.BlockerTexts;
import io.hotpair.engine.kernel.watchdog.status.GrantReason;
import io.hotpair.engine.kernel.watchdog.status.Reason;
import io.hotpair.engine.kernel.watchdog.status.WatchdogState;
import io.hotpair.engine.kernel.watchdog.status.WireAwaited;
import io.hotpair.engine.kernel.watchdog.suspicion.StuckReason;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.transport.frame.ClusterId;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * Turns the watchdog's events into log lines, counters and notices. Runs on the watchdog's thread.
 */
final class LoggedEvents implements WatchdogEvents {
  /**
   * The shortest stall of the watchdog that is logged. Shorter stalls are only counted, because
   * they are frequent on a shared machine.
   */
  private static final long LOGGED_STALL_NS = 50_000_000;

  /**
   * The delay before a notice about a failed node is raised. It is longer than a wrongly dropped
   * node needs to rejoin.
   */
  private static final long RETURN_NS = TimeUnit.SECONDS.toNanos(1);

  /**
   * The time without another registration request after which a rejected process is assumed to have
   * exited.
   */
  private static final long REFUSAL_EXPIRY_NS = TimeUnit.SECONDS.toNanos(2);

  private static final String DECISION = "decision";
  private static final String SILENCE = "silence";
  private static final String WIRE = "wire";
  private static final String BUILD = "build";
  private static final String TIMELINE = "timeline";
  private static final String MISSING = "node.";
  private static final String LET_IN = "letIn.";

  private final EventLog log;
  private final Notices notices;
  private final FileRegister register;
  private final Set<Integer> nodeIds;
  private final Tallies tallies;
  private final Roster roster;
  private final Map<Integer, Refusal> refusals = new HashMap<>();
  private int wireVersion;

  /** The counters of events. */
  record Tallies(
      AtomicCounter viewChanges,
      AtomicCounter suspicions,
      AtomicCounter falseSuspicions,
      AtomicCounter stalls) {}

  private record Refusal(String why, long atNs) {}

  LoggedEvents(EventLog log, FileRegister register, Tallies tallies, Roster roster) {
    this.log = log;
    this.register = register;
    this.tallies = tallies;
    this.roster = roster;
    notices = log.notices();
    nodeIds = register.nodeIds();
    noteMissingNodes(register.read(), Notices.SETTLING_NS);
  }

  /** Expires notices. Call it regularly. */
  void onTime(int clusterWireVersion, long nowNs) {
    if (!refusals.isEmpty()) {
      expireRefusals(nowNs);
    }
    if (clusterWireVersion != wireVersion) {
      wireVersion = clusterWireVersion;
      noteOwnBuild(roster.objection(wireVersion));
    }
  }

  private void expireRefusals(long nowNs) {
    for (Iterator<Integer> ids = refusals.keySet().iterator(); ids.hasNext(); ) {
      int nodeId = ids.next();
      if (nowNs - refusals.get(nodeId).atNs > REFUSAL_EXPIRY_NS) {
        notices.clear(LET_IN + nodeId);
        ids.remove();
      }
    }
  }

  /**
   * Updates the notice that this watchdog's build does not support the cluster's wire version. A
   * standby watchdog also raises the notice, because it could not take over. The notice is delayed,
   * because a standby's register may be out of date until the nodes have responded.
   *
   * @param objection why the build is unsupported, or null to clear the notice.
   */
  private void noteOwnBuild(String objection) {
    if (objection == null) {
      notices.clear(BUILD);
    } else {
      notices.raise(
          NoticeCode.WATCHDOG_INCOMPATIBLE,
          BUILD,
          "This watchdog cannot become active: " + objection,
          RETURN_NS);
    }
  }

  @Override
  public void registered(int nodeId, long incarnation, String place, long atNs) {
    log.event("letIn", "node", nodeId, "incarnation", incarnation, "place", place);
    if (refusals.remove(nodeId) != null) {
      notices.clear(LET_IN + nodeId);
    }
  }

  /**
   * Logs a refused registration. Each reason is logged only once, although the process repeats its
   * request a hundred times a second.
   */
  @Override
  public void registrationRefused(int nodeId, String why, long atNs) {
    Refusal before = refusals.put(nodeId, new Refusal(why, atNs));
    if (before == null || !before.why.equals(why)) {
      log.event("turnedAway", "node", nodeId, "why", why);
      notices.raise(
          NoticeCode.REGISTRATION_REFUSED,
          LET_IN + nodeId,
          "The watchdog refuses to register a process. " + why);
    }
  }

  @Override
  public void heard(int nodeId, long incarnation, long atNs) {
    log.event("heard", "node", nodeId, "incarnation", incarnation);
  }

  @Override
  public void unknownNode(int nodeId, long incarnation, long atNs) {
    log.event("unknownNode", "node", nodeId, "incarnation", incarnation);
    notices.raise(
        NoticeCode.UNKNOWN_NODE,
        "unknown." + nodeId,
        "Node "
            + nodeId
            + " sends heartbeats, but the register lists only "
            + nodeIds
            + ", so the node is ignored. If it is new, add it to hotpair.nodes and"
            + " restart this watchdog. Otherwise its hotpair.node.id is wrong, or it"
            + " belongs to another cluster on this network.");
  }

  @Override
  public void ended(int nodeId, long incarnation, long atNs) {
    log.event("ended", "node", nodeId, "incarnation", incarnation);
  }

  @Override
  public void suspected(int nodeId, long incarnation, long silentNs, long patienceNs, long atNs) {
    tallies.suspicions.incrementRelease();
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
    tallies.falseSuspicions.incrementRelease();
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
    tallies.suspicions.incrementRelease();
    log.event("stuck", "node", nodeId, "incarnation", incarnation, "why", why, "stuckNs", stuckNs);
  }

  @Override
  public void granted(View view, GrantReason why, int nodeId, long atNs) {
    tallies.viewChanges.incrementRelease();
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
        register.lastForceNs(),
        "timeline",
        register.metadata().timeline().id());
    if (roster.sites().exist()
        && (why == GrantReason.SITE_STATE || why == GrantReason.SITE_ACTIVATED)) {
      SiteState state = register.metadata().siteState();
      log.event(
          "sites",
          "active",
          roster.sites().active(view, state).name(),
          "phase",
          state.phase(),
          "version",
          view.version());
    }
    // Report a failed node soon, but give a joining node time to catch up.
    boolean isFailure = why == GrantReason.MEMBER_DROPPED || why == GrantReason.PRIMARY_REPLACED;
    noteMissingNodes(view, isFailure ? RETURN_NS : Notices.SETTLING_NS);
  }

  private void noteMissingNodes(View view, long afterNs) {
    long inactive = roster.sites().inactiveNodes(view, register.metadata().siteState());
    for (int nodeId : nodeIds) {
      String key = MISSING + nodeId;
      if (view.version() == 0
          || view.incarnationOf(nodeId) != 0
          || (inactive >>> nodeId & 1) != 0) {
        notices.clear(key);
      } else {
        notices.raise(
            NoticeCode.STANDBY_MISSING,
            key,
            "Node "
                + nodeId
                + " is not in the view, so the cluster is not fully redundant. Start the"
                + " node, or run 'hotpair status' on its host to see why it cannot join.",
            afterNs);
      }
    }
  }

  @Override
  public void adopted(int nodeId, long incarnation, long version, long atNs) {
    log.event("adopted", "node", nodeId, "incarnation", incarnation, "version", version);
  }

  @Override
  public void stateChanged(WatchdogState from, WatchdogState to, long atNs) {
    log.event("stateChanged", "from", from, "to", to);
    boolean isWithoutTakeover =
        from == WatchdogState.DISCOVERING || from == WatchdogState.TAKEOVER_BLOCKED;
    if (isWithoutTakeover && to == WatchdogState.ACTIVE) {
      log.event("createdEmptyCluster", "clusterId", ClusterId.text(register.clusterId()));
    }
  }

  @Override
  public void blocked(Blocker blocker, long atNs) {
    Reason reason = blocker.reason();
    String why = BlockerTexts.describe(blocker);
    boolean isBlank = register.isBlank();
    if (reason instanceof Reason.RegisterMissing
        && isBlank
        && roster.watchdogs() == 1
        && !roster.isBootstrapping()) {
      // Most likely hotpair.dir is wrong. A standby, in contrast, starts without a register.
      throw new RegisterException(register.path() + ": " + why);
    }
    boolean isWaiting = !reason.awaitedNodeIds().isEmpty();
    if (isWaiting) {
      log.event("waitingFor", "nodes", reason.awaitedNodeIds(), "why", why, "code", reason.code());
    } else {
      log.event("refused", "why", why, "code", reason.code());
    }
    if (reason instanceof Reason.TimelineConflict) {
      notices.clear(DECISION); // A conflict has a notice of its own.
      return;
    }
    // Nodes that are starting, or the first view from another watchdog, may still resolve it.
    notices.raise(
        NoticeCode.valueOf(reason.code()),
        DECISION,
        BlockerTexts.explain(blocker),
        isWaiting || isBlank ? Notices.SETTLING_NS : 0);
  }

  @Override
  public void conflict(Blocker conflict, long atNs) {
    notices.raise(NoticeCode.TIMELINE_CONFLICT, TIMELINE, BlockerTexts.explain(conflict));
  }

  @Override
  public void conflictResolved(long atNs) {
    notices.clear(TIMELINE);
  }

  @Override
  public void resumed(long atNs) {
    log.event("resumed");
    notices.clear(DECISION);
  }

  @Override
  public void forced(View view, String whatMayBeLost, long atNs) {
    log.event("forced", "version", view.version(), "mayBeLost", whatMayBeLost);
  }

  @Override
  public void ownStall(long gapNs, long atNs) {
    tallies.stalls.incrementRelease();
    if (gapNs >= LOGGED_STALL_NS) {
      log.event("ownStall", "gapNs", gapNs);
    }
  }

  @Override
  public void allSilent(long silentNs, long atNs) {
    log.event("allSilent", "silentNs", silentNs);
    notices.raise(
        NoticeCode.NODES_UNREACHABLE,
        SILENCE,
        "The watchdog receives no heartbeat from any node, so there is no"
            + " failover. Start the nodes. If they are running, look on their hosts for NODE_STALLED or HEAP_LOW, and then check the network between this host and theirs.",
        Notices.SETTLING_NS);
  }

  @Override
  public void heardAgain(long atNs) {
    log.event("heardAgain");
    notices.clear(SILENCE);
  }

  @Override
  public void wire(WireAwaited awaited, long atNs) {
    log.event(
        "wire",
        "version",
        awaited.version(),
        "wayBackOpen",
        awaited.isPending(),
        "waitsFor",
        awaited.processes());
    if (awaited.isBlocked()) {
      notices.raise(NoticeCode.WIRE_UPGRADE_PENDING, WIRE, awaited.text());
    } else {
      notices.clear(WIRE);
    }
  }

  @Override
  public void becameStandby(Reason cause, long atNs) {
    // A standby would never learn that these are over. The active watchdog reports them.
    notices.clear(WIRE);
    nodeIds.forEach(nodeId -> notices.clear(MISSING + nodeId));
    if (cause instanceof Reason.RegisterMissing) {
      log.event("standsBy", "why", "The register is empty. Asking the nodes for their view.");
    } else {
      boolean isRoutine = cause instanceof Reason.RegisterSuperseded;
      log.event(isRoutine ? "standsBy" : "refused", "why", BlockerTexts.describe(cause));
    }
  }

  @Override
  public void registerMoved(View view, long atNs) {
    log.event("registerMoved", "version", view.version(), "members", members(view));
    notices.raise(
        NoticeCode.REGISTER_SHARED,
        "register",
        "Another watchdog writes to this register. Stop one of the two.");
  }

  private static Map<Integer, Long> members(View view) {
    Map<Integer, Long> members = new TreeMap<>();
    for (Member member : view.members()) {
      members.put(member.nodeId(), member.incarnation());
    }
    return members;
  }
}
