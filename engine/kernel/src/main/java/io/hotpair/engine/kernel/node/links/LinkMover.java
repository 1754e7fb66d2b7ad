package io.hotpair.engine.kernel.node.links;

import io.hotpair.engine.kernel.model.Lineage;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ring.LinkPosition;
import io.hotpair.engine.kernel.state.LinkMove;
import io.hotpair.journal.Journal;

/**
 * Plans and carries out an operator's move of a stopped link (K3), one request at a time. A request
 * that cannot start throws an {@link IllegalStateException}. Used on the sequencing thread.
 */
final class LinkMover {
  private static final long PLAN_IDS = 1_000_000_000;

  private enum State {
    IDLE,
    PROBING,
    /** The plan is confirmed, and its record waits for room in the ring. */
    PUBLISHING,
    COMMITTING
  }

  private final LinkSubscriber subscriber;
  private final LinkRecords records;
  private final LinkPosition position;
  private final LinkStatus status;
  private final ReplicaProtocol protocol;
  private final Journal journal;

  private State state = State.IDLE;
  private LinkResult result;
  private LinkProbe probe;

  /** The last plan, until it is used or the link moves on. */
  private LinkPlan plan;

  private LinkStop stop;
  private long epoch;
  private long jumps;
  private long sequence;

  LinkMover(
      LinkSubscriber subscriber,
      LinkRecords records,
      LinkStatus status,
      ReplicaProtocol protocol,
      Journal journal) {
    this.subscriber = subscriber;
    this.records = records;
    this.status = status;
    this.protocol = protocol;
    this.journal = journal;
    position = records.position();
  }

  /** Returns whether a request is in progress. The link's feed must not be polled meanwhile. */
  boolean isBusy() {
    return state != State.IDLE;
  }

  /**
   * Starts a plan. If {@code after} is negative, the plan chooses the position that loses the
   * least.
   */
  void plan(long after, LinkResult pending, long nowNs) {
    requireStopped();
    stop = status.stop();
    long wanted = after < 0 ? stop.resumeAfter() : after;
    if (wanted == LinkStop.UNKNOWN) {
      throw new IllegalStateException(
          "the source names no output at which to resume. Fix the cause, or choose one with --after. The link is"
              + " stopped after output "
              + position.number()
              + ": "
              + stop.reason());
    }
    plan = null;
    epoch = protocol.view().epoch();
    jumps = position.jumps();
    probe = new LinkProbe(subscriber, wanted, after < 0, nowNs);
    begin(State.PROBING, pending);
  }

  /** Carries out a plan. Unless {@code after} is negative, it must be the plan's position. */
  void confirm(long planId, long after, LinkResult pending) {
    requireStopped();
    if (plan == null || plan.id() != planId || !isPlanCurrent()) {
      throw new IllegalStateException(
          planId + " is not the current plan. Run the command without --yes for a new one");
    }
    if (after >= 0 && after != plan.move().number()) {
      throw new IllegalStateException(
          "plan "
              + planId
              + " resumes after output "
              + plan.move().number()
              + ", not "
              + after
              + ". Run the command without --yes for a new plan");
    }
    begin(State.PUBLISHING, pending);
  }

  private boolean isPlanCurrent() {
    return epoch == protocol.view().epoch()
        && jumps == position.jumps()
        && plan.move().formerNumber() == position.number()
        && stop.cause() == status.stop().cause();
  }

  private void requireStopped() {
    if (isBusy()) {
      throw new IllegalStateException("another request for this link is in progress");
    }
    if (status.stop() == null) {
      throw new IllegalStateException(
          "the link is not stopped. Its last output is " + position.number());
    }
  }

  private void begin(State next, LinkResult pending) {
    assert state == State.IDLE : "a link has one request at a time";
    assert status.stop() != null : "only a stopped link is moved (K3)";
    state = next;
    result = pending;
  }

  void poll(long nowNs) {
    if (!protocol.isSequencing() || protocol.view().epoch() != epoch) {
      abort();
    } else if ((state == State.PROBING || state == State.PUBLISHING) && result.isAbandoned()) {
      state = State.IDLE;
    } else if (state == State.PROBING && probe.poll(nowNs)) {
      onProbed(nowNs);
    } else if (state == State.PUBLISHING && records.move(plan.move())) {
      state = State.COMMITTING;
      sequence = 0;
    } else if (state == State.COMMITTING) {
      if (sequence == 0) {
        sequence = journal.lastSequence();
      }
      if (protocol.committed() >= sequence) {
        state = State.IDLE;
        status.clear(); // The next request may come before the feed sees the move.
        result.onDone(plan);
      }
    }
  }

  private void onProbed(long nowNs) {
    state = State.IDLE;
    if (probe.refusal() != null) {
      result.refuse(probe.refusal());
      return;
    }
    LinkMove move = probe.moveFrom(position.number());
    long shared = sharedAfter(move);
    // No epoch is issued twice, so the source has the target's history as far as it has that epoch.
    boolean isProven =
        shared == 0
            || stop.cause() == LinkStop.Cause.OUTPUT_TOO_LONG
            || (move.number() >= shared
                && move.epoch() != 0
                && move.epoch() == position.epoch()
                && stop.cause() != LinkStop.Cause.SOURCE_DIVERGED);
    long id = 1 + Math.floorMod(31 * nowNs + protocol.incarnation(), PLAN_IDS - 1);
    plan = new LinkPlan(id, records.source(), stop.reason(), move, shared, isProven);
    result.onDone(plan);
  }

  private long sharedAfter(LinkMove move) {
    if (position.clusterId() != 0
        && Lineage.of(position.clusterId()) != Lineage.of(move.clusterId())) {
      return 0;
    }
    return Math.min(
        position.number(), stop.shared() == LinkStop.UNKNOWN ? move.number() : stop.shared());
  }

  /** Ends the request in progress, because this node is no longer the primary. */
  void abort() {
    if (state == State.COMMITTING) {
      result.onUnknown();
    } else if (isBusy()) {
      result.refuse("the primary has changed. Repeat the command on the new primary's host");
    }
    state = State.IDLE;
  }
}
