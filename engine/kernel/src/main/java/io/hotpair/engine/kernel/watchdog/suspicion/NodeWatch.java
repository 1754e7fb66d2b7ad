package io.hotpair.engine.kernel.watchdog.suspicion;

import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.protocol.Member;

/** The watchdog's failure-detection state for one node. */
public final class NodeWatch {
  /** The timestamp of an event that has not happened, such as the failure of a healthy node. */
  public static final long NEVER = Long.MIN_VALUE;

  /** The maximum factor by which consecutive false suspicions increase a node's timeout. */
  private static final double MAX_PENALTY = 8;

  /**
   * The number of heartbeats that may still be in flight when a process exits. If more heartbeats
   * than this arrive after a reported exit, the process is alive.
   */
  private static final int MAX_IN_FLIGHT = 5;

  /**
   * Timers that {@link Progress} uses to measure how long this node has lagged without advancing.
   */
  final StallTimer journalStall = new StallTimer();

  final StallTimer applyStall = new StallTimer();
  final StallTimer ackStall = new StallTimer();
  final StallTimer adoptionStall = new StallTimer();
  final LinkWatch link = new LinkWatch();

  /** The last incarnation that has sent a heartbeat as a member, or 0. */
  long memberIncarnation;

  private final int nodeId;
  private final WatchdogTimings timings;
  private final NodeReport report = new NodeReport();
  private final TimeoutEstimator estimator;
  private final Penalty penalty;
  private final RecurringStall recurring;
  private long incarnationHeardAtNs;
  private long heardAtNs;
  private long heardAtAudibleNs;
  private long maxGapNs;
  private long suspectedAtNs = NEVER;
  private long stuckAtNs = NEVER;
  private long endedIncarnation;
  private boolean isEndDoubted;
  private boolean isDisagreedOn;
  private boolean isSuspicionOrdinary;
  private boolean isInactive;
  private boolean isPaced;

  /** The highest commit position of the node's earlier incarnations, and its timeline. */
  private Position earlierCommitted = Position.START;

  private Timeline earlierTimeline = Timeline.ROOT;
  private Position abandonedEnd = Position.START;

  public NodeWatch(int nodeId, WatchdogTimings timings, long nowNs) {
    this.nodeId = nodeId;
    this.timings = timings;
    estimator = new TimeoutEstimator(timings);
    penalty = new Penalty(MAX_PENALTY, timings.penaltyDecayNs());
    recurring = new RecurringStall(timings);
    heardAtNs = nowNs;
  }

  /**
   * Returns whether a report is new: it is from another incarnation, or is a later heartbeat from
   * the same incarnation.
   */
  boolean isNews(NodeReport next) {
    return next.incarnation() != report.incarnation()
        || (isHeard() && next.timestampNs() > report.timestampNs() && !wasInFlightAtExit(next));
  }

  private boolean wasInFlightAtExit(NodeReport next) {
    return isSuspected() && hasEnded() && next.beat() <= report.beat() + MAX_IN_FLIGHT;
  }

  /**
   * Returns the time between the node's previous heartbeat and this heartbeat, on the node's own
   * clock. Returns 0 if the two heartbeats are not consecutive.
   */
  long sentNothingNs(NodeReport next) {
    boolean isNextBeat =
        next.incarnation() == report.incarnation() && next.beat() == report.beat() + 1;
    return isNextBeat ? next.timestampNs() - report.timestampNs() : 0;
  }

  /**
   * Returns for how long before this heartbeat no other one was to be expected. A watchdog that
   * declines the frequent heartbeats misses numbers without being cut off (X4).
   */
  long expectedGapNs(NodeReport next) {
    if (!isPaced || next.incarnation() != report.incarnation()) {
      return sentNothingNs(next);
    }
    return Math.min(next.timestampNs() - report.timestampNs(), timings.takeoverPatienceNs() / 2);
  }

  /** Records a heartbeat from a new incarnation. */
  public void onNewIncarnation(NodeReport next, long nowNs, long audibleNs) {
    earlierCommitted = highestCommitted(report.timeline());
    earlierTimeline = report.timeline();
    estimator.restart(nowNs);
    maxGapNs = 0;
    incarnationHeardAtNs = nowNs;
    stuckAtNs = NEVER;
    onSign(next, nowNs, audibleNs);
  }

  /**
   * Records a heartbeat from the current incarnation.
   *
   * @param isSettled false while another node is starting or catching up, and shortly afterwards
   * @return true if the node was suspected, so the suspicion was false
   */
  boolean onBeat(NodeReport next, boolean isSettled, long nowNs, long audibleNs) {
    maxGapNs = Math.max(maxGapNs, nowNs - heardAtNs);
    boolean wasSuspected = isSuspected();
    if (wasSuspected) {
      isEndDoubted |= hasEnded();
      endedIncarnation = 0;
    }
    if (isPaced) {
      long intervalNs = sentNothingNs(next);
      if (!isInactive && intervalNs > 0 && intervalNs <= timings.patienceFloorNs()) {
        isPaced = false;
        estimator.restart(nowNs);
      }
      onSign(next, nowNs, audibleNs); // slow heartbeats teach nothing
      return wasSuspected;
    }
    long gapNs = audibleNs - heardAtAudibleNs;
    boolean isOrdinaryStall = wasSuspected && isSuspicionOrdinary;
    recurring.onGap(gapNs, isOrdinaryStall, nowNs);
    // A stall counts once: as a sample, or as a penalty. A stall that even the longest timeout
    // would not tolerate gets no penalty.
    if (!isOrdinaryStall) {
      estimator.onGap(gapNs, nowNs, isSettled);
    } else if (gapNs < timings.patienceCeilingNs()) {
      penalty.onFalseSuspicion(nowNs);
    }
    onSign(next, nowNs, audibleNs);
    return wasSuspected;
  }

  private void onSign(NodeReport next, long nowNs, long audibleNs) {
    report.copyFrom(next);
    heardAtNs = nowNs;
    restartPatience(audibleNs);
  }

  /** Restarts the node's timeout and clears any suspicion. */
  void restartPatience(long audibleNs) {
    heardAtAudibleNs = audibleNs;
    suspectedAtNs = NEVER;
    isDisagreedOn = false;
  }

  /**
   * Records what the node's liveness connection shows: whether the given incarnation's process has
   * exited.
   */
  public void onProcess(long incarnation, boolean hasEnded) {
    if (hasEnded) {
      endedIncarnation = Math.max(endedIncarnation, incarnation);
    } else if (endedIncarnation == incarnation) {
      endedIncarnation = 0;
    }
  }

  /** Returns whether the process that sent the last heartbeat is reported to have exited. */
  boolean hasEnded() {
    return isHeard() && endedIncarnation == report.incarnation();
  }

  /**
   * Returns whether the node has ever kept sending heartbeats after its process was reported to
   * have exited.
   */
  boolean isEndDoubted() {
    return isEndDoubted;
  }

  /**
   * Marks the node as suspected.
   *
   * @param isOrdinary false while another node is starting or catching up. If the suspicion then
   *     turns out to be false, it does not increase the node's timeout.
   */
  void suspect(boolean isOrdinary, long nowNs) {
    isSuspicionOrdinary = isOrdinary;
    suspectedAtNs = nowNs;
  }

  void stuck(boolean isStuck, long nowNs) {
    if (!isStuck) {
      stuckAtNs = NEVER;
    } else if (stuckAtNs == NEVER) {
      stuckAtNs = nowNs;
    }
  }

  /**
   * Returns when the member was found to have failed, or {@link #NEVER}. A member has failed if its
   * node has a newer incarnation, is suspected, or is stuck.
   */
  public long deadAtNs(Member member) {
    if (isGone(member)) {
      return incarnationHeardAtNs;
    }
    return Math.max(suspectedAtNs, stuckAtNs);
  }

  /** Returns whether the node has restarted with a newer incarnation than the member's. */
  public boolean isGone(Member member) {
    return report.incarnation() > member.incarnation();
  }

  /** Returns whether exactly this incarnation has sent a heartbeat within the node's timeout. */
  public boolean isAlive(long incarnation, long nowNs) {
    return isHeard()
        && report.incarnation() == incarnation
        && !isSuspected()
        && nowNs - heardAtNs <= patienceNs(nowNs);
  }

  public long patienceNs(long nowNs) {
    if (!isHeard()) {
      return timings.startPatienceNs();
    }
    if (isPaced) {
      return Math.max(timings.startPatienceNs(), timings.takeoverPatienceNs());
    }
    long learnedNs =
        Math.max(penalty.applyTo(estimator.patienceNs(), nowNs), recurring.timeoutNs());
    return Math.min(timings.patienceCeilingNs(), learnedNs);
  }

  /**
   * Records that a peer still receives this node's heartbeats, although the watchdog does not.
   * Returns true only for the first call since the watchdog last received a heartbeat from the
   * node.
   */
  boolean noteDisagreement() {
    boolean isFirst = !isDisagreedOn;
    isDisagreedOn = true;
    return isFirst;
  }

  /** Returns whether the node is in the inactive site, where nothing waits for it (X1). */
  public boolean isInactive() {
    return isInactive;
  }

  void inactive(boolean value) {
    isInactive = value;
    isPaced |= value;
  }

  /**
   * Returns whether only a few of the node's heartbeats may arrive, because the node or this
   * watchdog is in the inactive site, or was until just now. Only fast heartbeats end that (X4).
   */
  boolean isPaced() {
    return isPaced;
  }

  void pace() {
    isPaced = true;
  }

  public int nodeId() {
    return nodeId;
  }

  public NodeReport report() {
    return report;
  }

  /**
   * Returns the highest commit position that the node has reported in a timeline. A restarted node
   * does not know how much of its journal is committed.
   */
  public Position highestCommitted(Timeline timeline) {
    Position earlier = earlierTimeline.is(timeline) ? earlierCommitted : Position.START;
    Position current = report.timeline().is(timeline) ? report.committedTo() : Position.START;
    return earlier.compareTo(current) > 0 ? earlier : current;
  }

  /**
   * Returns the last record of the longest history that the node has set aside, or the start (R6).
   */
  public Position abandonedEnd() {
    return abandonedEnd;
  }

  public void onClaim(RegistrationRequest request) {
    abandonedEnd = request.details().abandonedEnd();
  }

  public boolean isHeard() {
    return report.incarnation() != 0;
  }

  /** Returns whether the node has sent a heartbeat and is not suspected. */
  public boolean isPresent() {
    return isHeard() && !isSuspected();
  }

  public boolean isSuspected() {
    return suspectedAtNs != NEVER;
  }

  public boolean isStuck() {
    return stuckAtNs != NEVER;
  }

  /**
   * Returns the time of the last heartbeat, or the watchdog's start time if there has been none.
   */
  public long heardAtNs() {
    return heardAtNs;
  }

  long heardAtAudibleNs() {
    return heardAtAudibleNs;
  }

  /** Returns the longest gap between two heartbeats of this incarnation, in real time. */
  public long maxGapNs() {
    return maxGapNs;
  }
}
