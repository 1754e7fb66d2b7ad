package io.hotpair.engine.kernel.watchdog.suspicion;

import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/**
 * The failure detector, which suspects nodes that have been silent for too long (P10). It depends
 * on timing, so only liveness may rely on it. A view that wrongly drops a live member is as safe as
 * any other view (P7).
 */
public final class Suspicion {
  private final NodeTable nodes;
  private final WatchdogTimings timings;
  private final SuspicionEvents events;
  private final SilenceClock clock;
  private long tickedAtNs;
  private long activeHeardAtNs;
  private long unsettledAtNs;
  private long admittedAtNs = NodeWatch.NEVER;
  private boolean isAllSilentTold;
  private boolean isTickSkipped;

  public Suspicion(NodeTable nodes, WatchdogTimings timings, SuspicionEvents events, long nowNs) {
    this.nodes = nodes;
    this.timings = timings;
    this.events = events;
    clock = new SilenceClock(timings.ownStallNs(), nowNs);
    tickedAtNs = nowNs;
    activeHeardAtNs = nowNs;
    unsettledAtNs = nowNs;
  }

  /** Records a heartbeat unless it is stale. Returns whether it was recorded. */
  public boolean onReport(NodeWatch node, NodeReport report, View view, long nowNs) {
    if (!node.isNews(report) || report.incarnation() < view.incarnationOf(node.nodeId())) {
      return false;
    }
    if (provesHearing(node, nowNs)) {
      clock.onHeard(node.expectedGapNs(report), nowNs);
      if (isAllSilentTold) {
        isAllSilentTold = false;
        events.heardAgain(nowNs);
      }
    }
    if (view.names(node.nodeId(), report.incarnation())) {
      node.memberIncarnation = report.incarnation();
    }
    long audibleNs = clock.at(nowNs);
    if (node.isSuspected() && areAllSuspected(view)) {
      // All members were suspected, so the fault was probably on the watchdog's side. Give the
      // others time to get through too.
      for (NodeWatch other : nodes.all()) {
        if (other != node) {
          other.restartPatience(audibleNs);
        }
      }
    }
    if (report.incarnation() != node.report().incarnation()) {
      node.onNewIncarnation(report, nowNs, audibleNs);
      events.heard(node.nodeId(), report.incarnation(), nowNs);
      return true;
    }
    if (!isOrdinary(node, view)) {
      unsettledAtNs = nowNs;
    }
    long silentNs = nowNs - node.heardAtNs();
    if (node.onBeat(report, isSettled(nowNs), nowNs, audibleNs)) {
      long nextNs = node.patienceNs(nowNs);
      events.cleared(node.nodeId(), report.incarnation(), silentNs, nextNs, nowNs);
    }
    return true;
  }

  /**
   * Records a registration request. It proves that the watchdog can receive, so silence counts
   * against the nodes even if no node is sending heartbeats.
   */
  public void onClaim(NodeWatch node, long nowNs) {
    if (provesHearing(node, nowNs)) {
      clock.onHeard(0, nowNs);
    }
  }

  /**
   * A watchdog that hears only the inactive site may be cut off from the active one (X1). If that
   * lasts, it must still become blocked, so that an operator can promote a node.
   */
  private boolean provesHearing(NodeWatch node, long nowNs) {
    if (!node.isInactive()) {
      activeHeardAtNs = nowNs;
    }
    return !node.isInactive() || nowNs - activeHeardAtNs > timings.startPatienceNs();
  }

  /**
   * Records that a node has been added to the view. A former member is warm, and needs no settling.
   */
  public void onAdmitted(int nodeId, long nowNs) {
    NodeWatch node = nodes.get(nodeId);
    if (node.memberIncarnation != node.report().incarnation()) {
      admittedAtNs = nowNs;
    }
  }

  private long patienceNs(NodeWatch node, long nowNs) {
    if (node.hasEnded()) {
      return node.isEndDoubted() ? timings.endedPatienceNs() : 0;
    }
    boolean isSettling =
        admittedAtNs != NodeWatch.NEVER && nowNs - admittedAtNs <= timings.settlingNs();
    return isSettling && !node.isPaced() ? timings.patienceCeilingNs() : node.patienceNs(nowNs);
  }

  /**
   * Returns whether the cluster has been in normal operation (see {@link #isOrdinary}) for at least
   * {@link WatchdogTimings#settlingNs()}.
   */
  private boolean isSettled(long nowNs) {
    return nowNs - unsettledAtNs > timings.settlingNs();
  }

  /**
   * Returns whether the cluster is in normal operation: another node is running, and every running
   * node is in the view. A single running node does not count as normal operation. That node cannot
   * be dropped, and another node may be starting on the same machine.
   */
  private boolean isOrdinary(NodeWatch node, View view) {
    boolean isAlone = true;
    for (NodeWatch other : nodes.all()) {
      boolean isRunning = other.isPresent() && !other.isInactive();
      if (isRunning && !view.names(other.nodeId(), other.report().incarnation())) {
        return false;
      }
      isAlone &= !isRunning || other == node;
    }
    return !isAlone;
  }

  private boolean areAllSuspected(View view) {
    for (Member member : view.members()) {
      if (!nodes.get(member.nodeId()).isSuspected()) {
        return false;
      }
    }
    return !view.members().isEmpty();
  }

  /** Checks every node's timeout, and returns whether any node has become suspected. */
  public boolean onTick(View view, long nowNs) {
    long gapNs = nowNs - tickedAtNs;
    tickedAtNs = nowNs;
    clock.onLook(gapNs);
    if (gapNs > timings.patienceFloorNs()) {
      events.ownStall(gapNs, nowNs);
    }
    // After a stall, skip one check so that queued heartbeats are read first. If every tick is
    // late, every second tick still checks.
    isTickSkipped = gapNs > timings.ownStallNs() && !isTickSkipped;
    if (isTickSkipped) {
      return false;
    }
    long allSilentNs = clock.allSilentNs(nowNs);
    if (!isAllSilentTold && allSilentNs > timings.startPatienceNs()) {
      isAllSilentTold = true;
      events.allSilent(allSilentNs, nowNs);
    }
    boolean isNew = false;
    for (NodeWatch node : nodes.all()) {
      isNew |= judge(node, view, nowNs);
    }
    return isNew;
  }

  private boolean judge(NodeWatch node, View view, long nowNs) {
    long silentNs = clock.at(nowNs) - node.heardAtAudibleNs();
    boolean isEarly = silentNs <= timings.patienceFloorNs() && !node.hasEnded();
    if (node.isSuspected() || isEarly || mayBeSilent(node)) {
      return false;
    }
    long patienceNs = patienceNs(node, nowNs);
    if (silentNs <= patienceNs) {
      return false;
    }
    long wallSilentNs = nowNs - node.heardAtNs();
    long boundNs = (long) (timings.disagreeFactor() * patienceNs);
    if (silentNs <= boundNs) {
      NodeWatch witness = witnessOf(node, patienceNs, nowNs);
      if (witness != null) {
        if (node.noteDisagreement()) {
          events.disagreed(node.nodeId(), witness.nodeId(), wallSilentNs, boundNs, nowNs);
        }
        return false;
      }
    }
    node.suspect(isOrdinary(node, view), nowNs);
    long incarnation = node.report().incarnation();
    events.suspected(node.nodeId(), incarnation, wallSilentNs, patienceNs, nowNs);
    return true;
  }

  private boolean mayBeSilent(NodeWatch node) {
    return !timings.suspectsSilence() && node.isHeard() && !node.hasEnded();
  }

  /**
   * Returns a peer that has received a heartbeat from the node within the timeout, or null. That
   * heartbeat must be newer than any the watchdog has received, because a busy peer may read a dead
   * node's last heartbeats late.
   */
  private NodeWatch witnessOf(NodeWatch node, long patienceNs, long nowNs) {
    for (NodeWatch other : nodes.all()) {
      if (other != node && other.isPresent()) {
        long ageNs = nowNs - other.heardAtNs();
        NodeReport report = other.report();
        boolean heardMore = report.peerBeat(node.nodeId()) > node.report().beat();
        if (heardMore && report.peerSilentNs(node.nodeId()) < patienceNs - ageNs) {
          return other;
        }
      }
    }
    return null;
  }

  /**
   * Returns whether the failure detector has nothing urgent to check. This is the case if every
   * running node has sent a heartbeat within half the minimum timeout, and no running node's
   * process is reported to have exited.
   */
  public boolean isCalm(long nowNs) {
    long calmNs = timings.patienceFloorNs() / 2;
    for (NodeWatch node : nodes.all()) {
      if (node.isPresent()
          && !node.isPaced()
          && !mayBeSilent(node)
          && (node.hasEnded() || nowNs - node.heardAtNs() > calmNs)) {
        return false;
      }
    }
    return true;
  }

  /**
   * Returns whether the caller should run the next tick without idling. This is the case if the
   * last tick came too late to check the timeouts, and a node is close to its timeout. An idling
   * thread might lose its core and be late again.
   */
  public boolean isPressing(long nowNs) {
    return isTickSkipped && !isCalm(nowNs);
  }

  /** Returns the time on the {@link SilenceClock}, by which stalls are measured. */
  public long audibleNs(long nowNs) {
    return clock.at(nowNs);
  }
}
