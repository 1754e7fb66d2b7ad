package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.NodeIds;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/**
 * P8 b and c on the primary: has an Admit record sequenced for a node that has come close and kept
 * close for a while, waits until it holds it, and has the watchdog asked until a view of a higher
 * version answers. Before the first asking it may take the Admit back; from then on it may not.
 */
final class NewcomerAdmission {
  private static final int NOBODY = -1;

  /**
   * So many times the lag at which it may be admitted a newcomer may fall behind in between, or a
   * stall now and then would keep it out for good where there are many records a second.
   */
  private static final int SLACK = 16;

  /** What the primary is to do for the newcomer. */
  enum Step {
    NOTHING,
    /** Sequence an Admit record. */
    ADMIT,
    /** Ask the watchdog for a view with it. */
    ASK,
    /** Sequence a record that takes the Admit back. */
    CANCEL
  }

  private enum State {
    IDLE,
    WAITING_FOR_HOLD,
    ASKING,
    CANCELLING
  }

  private final int nodeId;
  private final HoldTable holds;
  private final PeerTable peers;
  private final Admission admission;
  private final ProtocolSettings settings;
  private KeptRegister register;
  private State state = State.IDLE;
  private int newcomerId = NOBODY;
  private long newcomerIncarnation;
  private long closeSinceNs;
  private long deadlineNs;

  NewcomerAdmission(
      int nodeId,
      HoldTable holds,
      PeerTable peers,
      Admission admission,
      ProtocolSettings settings) {
    this.nodeId = nodeId;
    this.holds = holds;
    this.peers = peers;
    this.admission = admission;
    this.settings = settings;
  }

  /** Has it noted for other watchdogs whom this one is asked to admit; else that is not done. */
  void noteIn(KeptRegister kept) {
    register = kept;
  }

  /** Nothing is under way any more: an adopted view answers whatever was. */
  void startAnew() {
    state = State.IDLE;
    newcomerId = NOBODY;
  }

  /** Whether a node that is no member keeps up already, so that it is to be sent what is new. */
  boolean isExpecting() {
    return newcomerId != NOBODY;
  }

  /** Whether an Admit was sequenced that no view has answered yet. */
  boolean isUnderWay() {
    return state != State.IDLE;
  }

  /** The Admit or its cancellation is in the journal of this primary. */
  void onCancelJournaled() {
    if (state == State.CANCELLING) {
      startAnew();
    }
  }

  /** What is to be done now. */
  Step next(View view, long held, long watchdogSilentNs, long nowNs) {
    return switch (state) {
      case IDLE -> {
        boolean isReady =
            watchdogSilentNs < settings.watchdogSilenceNs() && isAnybodyReady(view, held, nowNs);
        yield isReady ? Step.ADMIT : Step.NOTHING;
      }
      case WAITING_FOR_HOLD -> awaitHold(view, nowNs);
      case ASKING -> nowNs - deadlineNs >= 0 ? ask(nowNs) : Step.NOTHING;
      // Until the cancellation is in the journal nothing else may be sequenced for a newcomer.
      case CANCELLING -> Step.NOTHING;
    };
  }

  /** Whom all this is about. */
  Member newcomer() {
    return new Member(newcomerId, newcomerIncarnation);
  }

  /** The Admit record has its place in the ring. */
  void onAdmitted(long nowNs) {
    deadlineNs = nowNs + settings.admitTimeoutNs();
    state = State.WAITING_FOR_HOLD;
  }

  /** The record that takes it back has its place in the ring. */
  void onCancelled() {
    state = State.CANCELLING;
  }

  private boolean isAnybodyReady(View view, long held, long nowNs) {
    long lag = settings.admitLag();
    if (newcomerId == NOBODY
        || !isClose(newcomerId, newcomerIncarnation, view, held - SLACK * lag, nowNs)) {
      settle(view, held - lag, nowNs);
    }
    return newcomerId != NOBODY
        && nowNs - closeSinceNs >= settings.settleNs()
        && isClose(newcomerId, newcomerIncarnation, view, held - lag, nowNs);
  }

  private void settle(View view, long leastHeld, long nowNs) {
    newcomerId = NOBODY;
    for (int candidate = 0; candidate < NodeIds.MAX && newcomerId == NOBODY; candidate++) {
      long incarnation = peers.incarnation(candidate);
      if (isClose(candidate, incarnation, view, leastHeld, nowNs)) {
        newcomerId = candidate;
        newcomerIncarnation = incarnation;
        closeSinceNs = nowNs;
      }
    }
  }

  private boolean isClose(int candidate, long incarnation, View view, long leastHeld, long nowNs) {
    boolean isCandidate =
        candidate != nodeId
            && incarnation != 0
            && incarnation == peers.incarnation(candidate)
            && view.incarnationOf(candidate) == 0;
    if (!isCandidate) {
      return false;
    }
    long candidateHeld = holds.held(candidate, incarnation, view.epoch());
    // One that was just dropped is close, and was heard a moment ago, also if it is dead. Nothing
    // would commit until its Admit is taken back: so it must have spoken since.
    boolean knowsView = peers.version(candidate) >= view.version();
    return candidateHeld > 0
        && (register == null || register.isHomeKnown(new Member(candidate, incarnation)))
        && candidateHeld >= leastHeld
        && peers.silentNs(candidate, nowNs) < settings.admitTimeoutNs()
        && knowsView;
  }

  private Step awaitHold(View view, long nowNs) {
    long sequence = admission.sequenceOf(newcomerId, newcomerIncarnation, view);
    boolean isSequenced = sequence > 0;
    long newcomerHeld = holds.held(newcomerId, newcomerIncarnation, view.epoch());
    boolean isRestarted = peers.incarnation(newcomerId) != newcomerIncarnation;
    boolean isLost = isRestarted || nowNs - deadlineNs >= 0;
    if (isSequenced && !isRestarted && newcomerHeld >= sequence) {
      if (register == null || register.note(newcomer())) {
        state = State.ASKING;
        return ask(nowNs);
      }
      // It waits for the disk, or for another watchdog's first view.
      isLost = peers.silentNs(newcomerId, nowNs) >= settings.admitTimeoutNs();
    }
    if (!isSequenced || !isLost) {
      return Step.NOTHING;
    }
    if (register != null) {
      register.forget();
    }
    return Step.CANCEL;
  }

  private Step ask(long nowNs) {
    deadlineNs = nowNs + settings.askIntervalNs();
    return Step.ASK;
  }
}
