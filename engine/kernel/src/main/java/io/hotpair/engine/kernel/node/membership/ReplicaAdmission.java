package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.kernel.model.NodeIds;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.Arrays;

/**
 * The primary's state machine for adding a joining replica to the view (P8 b and c).
 *
 * <ol>
 *   <li>Wait until a replica has been nearly caught up for a while, and echoes full-size probes
 *       (N3). This is its <em>trial</em>. It must also have applied every record that preceded the
 *       trial (J2).
 *   <li>Sequence an Admit record, and wait until the replica has appended it.
 *   <li>Ask the watchdog to add the replica, and repeat the request until a newer view arrives.
 * </ol>
 *
 * <p>The primary may cancel the Admit record only before its first request to the watchdog. Time in
 * an fsync never counts against the replica, which falls silent if its disk hangs (D3).
 */
public final class ReplicaAdmission {
  private static final int NO_NODE = -1;

  /**
   * While a joining replica waits for admission, its lag may grow to this multiple of {@link
   * ProtocolSettings#admitLag} without restarting the wait. Otherwise, occasional stalls at high
   * throughput would keep the replica out of the view forever.
   */
  private static final int SLACK = 16;

  /** The trial of a former member, which is warm, and soon reconnects to the clients. */
  private static final long RETURN_NS = 10_000_000;

  /**
   * A process that is out of the view again this soon after its return gets the full trial (N3).
   */
  private static final long RELAPSE_NS = 2_000_000_000;

  /** The primary's next action for the joining replica. */
  public enum Step {
    NOTHING,
    /** Sequence an Admit record. */
    ADMIT,
    /** Ask the watchdog for a view that includes the replica. */
    ASK,
    /** Sequence a record that cancels the Admit record. */
    CANCEL
  }

  private enum State {
    IDLE,
    WAITING_FOR_HOLD,
    ASKING,
    CANCELLING
  }

  private final int nodeId;
  private final AppendPositions holds;
  private final PeerTable peers;
  private final Admission admission;
  private final ProtocolSettings settings;
  private PeerTimeouts timeouts;

  /** For each node, the incarnation that is nearly caught up, or 0. */
  private final long[] close = new long[NodeIds.MAX];

  private final long[] closeSinceNs = new long[NodeIds.MAX];

  /** For each node, the primary's append position when the node's trial began. */
  private final long[] trialFrom = new long[NodeIds.MAX];

  /**
   * For each node, the last incarnation that a view has named, or 0 if it has since fallen far
   * behind.
   */
  private final long[] members = new long[NodeIds.MAX];

  /**
   * For each node, the former member for which this node has last sequenced an Admit record, or 0.
   */
  private final long[] returned = new long[NodeIds.MAX];

  private final long[] returnedNs = new long[NodeIds.MAX];

  private StoredRegister register;
  private State state = State.IDLE;
  private int newcomerId = NO_NODE;
  private long newcomerIncarnation;
  private boolean isAnyClose;
  private long deadlineNs;
  private long lastAppended;

  /**
   * A recent sample of the primary's append position, against which a replica's lag is measured. A
   * saturated primary always has more than {@link ProtocolSettings#admitLag} records in flight.
   */
  private long sampledHeld;

  private long sampledNs;

  ReplicaAdmission(
      int nodeId,
      AppendPositions holds,
      PeerTable peers,
      Admission admission,
      ProtocolSettings settings) {
    this.nodeId = nodeId;
    this.holds = holds;
    this.peers = peers;
    this.admission = admission;
    this.settings = settings;
    timeouts = settings.timeouts();
  }

  /**
   * Sets the register copy in which admission requests are stored, so that a watchdog that takes
   * over can learn of them. If this method is never called, the requests are not stored.
   */
  public void noteIn(StoredRegister kept) {
    register = kept;
  }

  /** Handles the installation of a view, which ends any admission in progress. */
  void onView(View view) {
    for (Member member : view.members()) {
      members[member.nodeId()] = member.incarnation();
    }
    for (int id = 0; id < NodeIds.MAX; id++) {
      members[id] = peers.sites().isInactive(id) ? 0 : members[id]; // it no longer serves clients
    }
    timeouts = settings.timeouts().across(peers.sites().roundTripNs());
    reset();
  }

  private void reset() {
    state = State.IDLE;
    newcomerId = NO_NODE;
    isAnyClose = false;
    sampledHeld = 0;
    Arrays.fill(close, 0);
  }

  /**
   * Returns whether a joining replica is nearly caught up, and should therefore receive live
   * records.
   */
  public boolean isExpecting() {
    return isAnyClose;
  }

  /** Returns whether an Admit record was sequenced and no newer view has arrived yet. */
  public boolean isUnderWay() {
    return state != State.IDLE;
  }

  /** Completes a cancellation after its record was appended to the journal. */
  void onCancelJournaled() {
    if (state == State.CANCELLING) {
      reset();
    }
  }

  /**
   * Returns the action to take now. {@code held} is the last record that is sendable or committed.
   */
  Step next(View view, long held, long watchdogSilentNs, long nowNs) {
    return switch (state) {
      case IDLE -> {
        boolean isReady =
            isAnyReplicaReady(view, held, nowNs) && watchdogSilentNs < settings.watchdogSilenceNs();
        yield isReady ? Step.ADMIT : Step.NOTHING;
      }
      case WAITING_FOR_HOLD -> awaitHold(view, held, nowNs);
      case ASKING -> nowNs - deadlineNs >= 0 ? ask(nowNs) : Step.NOTHING;
      // No other admission may start until the cancellation is in the journal.
      case CANCELLING -> Step.NOTHING;
    };
  }

  /** Returns the joining replica. */
  public Member newcomer() {
    return new Member(newcomerId, newcomerIncarnation);
  }

  /** Notes that the Admit record was published to the ring. */
  public void onAdmitted(long nowNs) {
    assert state == State.IDLE && isExpecting() : "one replica is admitted at a time";
    deadlineNs = nowNs + timeouts.silenceNs();
    if (members[newcomerId] == newcomerIncarnation) {
      returned[newcomerId] = newcomerIncarnation;
      returnedNs[newcomerId] = nowNs;
    }
    state = State.WAITING_FOR_HOLD;
  }

  /** Notes that the cancellation record was published to the ring. */
  public void onCancelled() {
    assert state == State.WAITING_FOR_HOLD : "a request to the watchdog cannot be withdrawn";
    state = State.CANCELLING;
  }

  /** Watches all replicas, so that one with a bad link cannot keep the others waiting. */
  private boolean isAnyReplicaReady(View view, long held, long nowNs) {
    if (Math.abs(nowNs - sampledNs) >= timeouts.roundTripNs() || sampledHeld == 0) {
      sampledHeld = held;
      sampledNs = nowNs;
    }
    newcomerId = NO_NODE;
    isAnyClose = false;
    for (int id = 0; id < NodeIds.MAX; id++) {
      if (peers.incarnation(id) != 0 && isReady(id, view, held, nowNs) && newcomerId == NO_NODE) {
        newcomerId = id;
        newcomerIncarnation = close[id];
      }
      isAnyClose |= close[id] != 0;
    }
    return newcomerId != NO_NODE;
  }

  private boolean isReady(int id, View view, long held, long nowNs) {
    long lag = settings.admitLag();
    long leastHeld = Math.max(sampledHeld - lag, held - SLACK * lag);
    boolean isCaughtUp = isClose(id, peers.incarnation(id), view, leastHeld, nowNs);
    if (!isClose(id, close[id], view, held - SLACK * lag, nowNs)) {
      close[id] = isCaughtUp ? peers.incarnation(id) : 0;
      beginTrial(id, held, nowNs);
    }
    long acked = holds.appended(id, members[id], view.epoch());
    if (acked > 0 && held - acked > StandbyAlignment.FAR * lag) {
      members[id] = 0; // a replica this far behind has long closed its client channels
    }
    boolean hasEchoed = peers.hasEchoed(id, timeouts.silenceNs(), nowNs);
    long probationNs = peers.probationNs(id);
    if (!hasEchoed && probationNs > 0) {
      beginTrial(id, held, nowNs);
    }
    return isCaughtUp
        && hasEchoed
        && peers.isApplyingFrom(id, trialFrom[id])
        && nowNs - closeSinceNs[id] >= trialNs(id, probationNs, nowNs);
  }

  private long trialNs(int id, long probationNs, long nowNs) {
    boolean isRelapse =
        probationNs > 0 || (returned[id] == close[id] && nowNs - returnedNs[id] < RELAPSE_NS);
    return members[id] == close[id] && !isRelapse
        ? Math.min(settings.settleNs(), RETURN_NS)
        : Math.max(settings.settleNs(), probationNs);
  }

  private void beginTrial(int id, long held, long nowNs) {
    closeSinceNs[id] = nowNs;
    trialFrom[id] = held;
  }

  private boolean isClose(int candidate, long incarnation, View view, long leastHeld, long nowNs) {
    boolean isCandidate =
        candidate != nodeId
            && !peers.sites().isInactive(candidate)
            && incarnation != 0
            && incarnation == peers.incarnation(candidate)
            && view.incarnationOf(candidate) == 0;
    if (!isCandidate) {
      return false;
    }
    long candidateHeld = holds.appended(candidate, incarnation, view.epoch());
    // A replica that was just removed from the view looks caught up and alive, even if it is dead.
    // Admitting it would block commits until the Admit is cancelled. So it must have reported the
    // current view.
    boolean knowsView = peers.version(candidate) >= view.version();
    return candidateHeld > 0
        && (register == null || register.isStorageKnown(new Member(candidate, incarnation)))
        && candidateHeld >= leastHeld
        && peers.silentNs(candidate, nowNs) < timeouts.silenceNs()
        && knowsView;
  }

  private Step awaitHold(View view, long held, long nowNs) {
    assert view.primaryId() == nodeId : "only the primary admits";
    assert view.incarnationOf(newcomerId) == 0 : "a member is not admitted again";
    long sequence = admission.sequenceOf(newcomerId, newcomerIncarnation, view);
    boolean isSequenced = sequence > 0;
    long newcomerHeld = holds.held(newcomerId, newcomerIncarnation, view.epoch());
    long appended = holds.appended(newcomerId, newcomerIncarnation, view.epoch());
    boolean isRestarted = peers.incarnation(newcomerId) != newcomerIncarnation;

    if (isSequenced
        && !isRestarted
        && newcomerHeld >= sequence
        && (register == null || register.note(newcomer()))) {
      state = State.ASKING;
      return ask(nowNs);
    }
    // The request may be waiting for an fsync, or for a new watchdog's first view. Commits wait for
    // the replica meanwhile, and the watchdog checks the progress of members only (L1).
    boolean isKeepingUp = appended >= sequence && (appended >= held || appended != lastAppended);
    if (isSequenced && (held < sequence || isKeepingUp)) {
      lastAppended = appended;
      deadlineNs = nowNs + timeouts.silenceNs();
    }
    boolean isLost =
        isRestarted
            || nowNs - deadlineNs >= 0
            || peers.silentNs(newcomerId, nowNs) >= timeouts.silenceNs();
    if (!isSequenced || !isLost) {
      return Step.NOTHING;
    }
    if (register != null) {
      register.forget();
    }
    return Step.CANCEL;
  }

  private Step ask(long nowNs) {
    assert state == State.ASKING && newcomerId != NO_NODE : "only an admitted replica is requested";
    deadlineNs = nowNs + settings.askIntervalNs();
    return Step.ASK;
  }
}
