package io.hotpair.engine.kernel.node.membership;

import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/**
 * Coordinates a switchover between two running members (P11).
 *
 * <ol>
 *   <li>The new primary receives the view and sends a Ready message.
 *   <li>The old primary keeps sequencing briefly. It then installs the view and sends its last
 *       sequence in a Stopped message.
 *   <li>The new primary installs the view as soon as it has appended the record with that sequence.
 * </ol>
 *
 * <p>Clients wait only for two messages, and neither journal is truncated. If a message is lost,
 * each node installs the view after a timeout. Safety does not depend on this class, because
 * installing a view late is always allowed.
 */
public final class SwitchoverDelay {

  /**
   * How long the old primary keeps sequencing after the new primary's Ready message. Receiving the
   * view has delayed both nodes, so this time lets clients get their pending answers before the
   * switchover pauses them again.
   */
  private static final long SETTLE_NS = 1_000_000;

  /**
   * How long the new primary waits for the old primary's Stopped message. If the new primary
   * started before the old primary stopped, records would have to be truncated.
   */
  private long stopTimeoutNs;

  /** How long the old primary waits for the Ready message. */
  private long readyTimeoutNs;

  private final PeerTimeouts timeouts;

  private View next;
  private boolean isNewPrimary;
  private long sinceNs;
  private long readyEpoch;
  private long settledNs;
  private long epoch;
  private long last;

  public SwitchoverDelay(PeerTimeouts timeouts) {
    this.timeouts = timeouts;
    across(0);
  }

  /** Allows for the round trip between two sites (X1). */
  public void across(long roundTripNs) {
    stopTimeoutNs = timeouts.across(roundTripNs).roundTripNs();
    readyTimeoutNs = stopTimeoutNs / 2;
  }

  /**
   * Returns true if a new view is a switchover from or to this node, and must therefore be delayed.
   * {@link #due} returns the view later.
   */
  public boolean mustDelay(View view, View present, Member self, long nowNs) {
    int from = present.primaryId();
    int to = view.primaryId();
    boolean isSwitchover =
        from != to
            && view.version() == present.version() + 1
            && present.names(self.nodeId(), self.incarnation())
            && view.names(from, present.incarnationOf(from))
            && view.names(to, present.incarnationOf(to));
    if (!isSwitchover || (self.nodeId() != from && self.nodeId() != to)) {
      next = null;
      return false;
    }
    if (next == null || next.version() != view.version()) {
      sinceNs = nowNs;
      settledNs = nowNs + SETTLE_NS;
    }
    next = view;
    isNewPrimary = self.nodeId() == to;
    return true;
  }

  /**
   * Handles the Ready message, with which the new primary confirms that it has received the view.
   */
  public void onReady(PeerMessage.Ready message) {
    readyEpoch = message.epoch();
  }

  /** Handles the old primary's message that it has stopped sequencing. */
  public void onStopped(PeerMessage.Stopped message) {
    epoch = message.epoch();
    last = message.lastSequence();
  }

  /** Returns whether a delayed view is waiting to be returned by {@link #due}. */
  public boolean isWaiting() {
    return next != null;
  }

  /**
   * Returns the delayed view if it should be installed now, or null.
   *
   * @param held the last sequence in this node's journal.
   */
  public View due(long held, long nowNs) {
    if (next == null) {
      return null;
    }
    if (readyEpoch != next.epoch()) {
      settledNs = nowNs + SETTLE_NS;
    }
    boolean isReady = isNewPrimary ? epoch == next.epoch() && held >= last : nowNs - settledNs >= 0;
    long timeoutNs = isNewPrimary ? stopTimeoutNs : readyTimeoutNs;
    if (!isReady && nowNs - sinceNs < timeoutNs) {
      return null;
    }
    View view = next;
    next = null;
    return view;
  }
}
