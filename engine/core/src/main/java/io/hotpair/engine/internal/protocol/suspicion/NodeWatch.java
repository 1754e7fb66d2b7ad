package io.hotpair.engine.internal.protocol.suspicion;

import io.hotpair.engine.protocol.Member;

/** All that the watchdog knows of one node. */
public final class NodeWatch {
  /** In place of a time at which a node was found dead, where it was not. */
  public static final long NEVER = Long.MIN_VALUE;

  /** False suspicions in a row make a node this many times as patient at most. */
  private static final double MAX_PENALTY = 8;

  /** Heartbeats that a process may have had under way when it ended; one that lives sends more. */
  private static final int LAST_WORDS = 5;

  /** How long it has been behind others without moving, as {@link Progress} keeps them. */
  final StallTimer journalStall = new StallTimer();

  final StallTimer applyStall = new StallTimer();
  final StallTimer adoptionStall = new StallTimer();

  private final int nodeId;
  private final WatchdogTimings timings;
  private final NodeReport report = new NodeReport();
  private final PatienceEstimator estimator;
  private final Penalty penalty;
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

  public NodeWatch(int nodeId, WatchdogTimings timings, long nowNs) {
    this.nodeId = nodeId;
    this.timings = timings;
    estimator = new PatienceEstimator(timings);
    penalty = new Penalty(MAX_PENALTY, timings.penaltyDecayNs());
    heardAtNs = nowNs;
  }

  /** Whether a report is news: of another incarnation, or sent later by the same one. */
  boolean isNews(NodeReport next) {
    return next.incarnation() != report.incarnation()
        || (isHeard() && next.timestampNs() > report.timestampNs() && !isLastWord(next));
  }

  private boolean isLastWord(NodeReport next) {
    return isSuspected() && hasEnded() && next.beat() <= report.beat() + LAST_WORDS;
  }

  /**
   * For how long, by its own clock, the node sent nothing before this report; 0 if another one was
   * sent in between and lost.
   */
  long sentNothingNs(NodeReport next) {
    boolean isNextBeat =
        next.incarnation() == report.incarnation() && next.beat() == report.beat() + 1;
    return isNextBeat ? next.timestampNs() - report.timestampNs() : 0;
  }

  /** Takes over a report of another incarnation. */
  public void onNewIncarnation(NodeReport next, long nowNs, long audibleNs) {
    estimator.restart(nowNs);
    maxGapNs = 0;
    incarnationHeardAtNs = nowNs;
    stuckAtNs = NEVER;
    onSign(next, nowNs, audibleNs);
  }

  /**
   * Takes over a report of the same incarnation; returns whether a suspicion proved false. Things
   * are settled if no other node starts or catches up, or did so just now.
   */
  boolean onBeat(NodeReport next, boolean isSettled, long nowNs, long audibleNs) {
    estimator.onGap(audibleNs - heardAtAudibleNs, nowNs, isSettled);
    maxGapNs = Math.max(maxGapNs, nowNs - heardAtNs);
    boolean wasSuspected = isSuspected();
    if (wasSuspected) {
      isEndDoubted |= hasEnded();
      endedIncarnation = 0;
      if (isSuspicionOrdinary) {
        penalty.onFalseSuspicion(nowNs);
      }
    }
    onSign(next, nowNs, audibleNs);
    return wasSuspected;
  }

  private void onSign(NodeReport next, long nowNs, long audibleNs) {
    report.copyFrom(next);
    heardAtNs = nowNs;
    restartPatience(audibleNs);
  }

  /** From now on the node has all its patience again, and is not suspected. */
  void restartPatience(long audibleNs) {
    heardAtAudibleNs = audibleNs;
    suspectedAtNs = NEVER;
    isDisagreedOn = false;
  }

  /** The system that the node runs on says whether the process of an incarnation has ended. */
  public void onProcess(long incarnation, boolean hasEnded) {
    if (hasEnded) {
      endedIncarnation = Math.max(endedIncarnation, incarnation);
    } else if (endedIncarnation == incarnation) {
      endedIncarnation = 0;
    }
  }

  /** Whether the process that was last heard is said to have ended. */
  boolean hasEnded() {
    return isHeard() && endedIncarnation == report.incarnation();
  }

  /** Whether it has lived on after its process was said to have ended. */
  boolean isEndDoubted() {
    return isEndDoubted;
  }

  /**
   * It is silent for too long. That is not ordinary while another node starts or catches up: then
   * it costs nothing if it proves false, and is no reason to be more patient later.
   */
  void suspect(boolean isOrdinary, long nowNs) {
    isSuspicionOrdinary = isOrdinary;
    suspectedAtNs = nowNs;
  }

  void stuck(boolean isStuck, long nowNs) {
    stuckAtNs = !isStuck ? NEVER : stuckAtNs == NEVER ? nowNs : stuckAtNs;
  }

  /**
   * When the node was found dead as a member: it came back in a newer incarnation, is suspected, or
   * is stuck.
   */
  public long deadAtNs(Member member) {
    if (isGone(member)) {
      return incarnationHeardAtNs;
    }
    return Math.max(suspectedAtNs, stuckAtNs);
  }

  /** Whether the node is back in a newer incarnation than the member's. */
  public boolean isGone(Member member) {
    return report.incarnation() > member.incarnation();
  }

  /** Whether the node, in just this incarnation, was heard within the patience with it. */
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
    return Math.min(timings.patienceCeilingNs(), penalty.applyTo(estimator.patienceNs(), nowNs));
  }

  /** Whether a disagreement about this silence is noted for the first time. */
  boolean noteDisagreement() {
    boolean isFirst = !isDisagreedOn;
    isDisagreedOn = true;
    return isFirst;
  }

  public int nodeId() {
    return nodeId;
  }

  public NodeReport report() {
    return report;
  }

  public boolean isHeard() {
    return report.incarnation() != 0;
  }

  /** Whether a process speaks as this node. */
  public boolean isPresent() {
    return isHeard() && !isSuspected();
  }

  public boolean isSuspected() {
    return suspectedAtNs != NEVER;
  }

  public boolean isStuck() {
    return stuckAtNs != NEVER;
  }

  /** The start, if it was never heard. */
  public long heardAtNs() {
    return heardAtNs;
  }

  long heardAtAudibleNs() {
    return heardAtAudibleNs;
  }

  /** The longest gap between two heartbeats of this incarnation, by the wall's time. */
  public long maxGapNs() {
    return maxGapNs;
  }
}
