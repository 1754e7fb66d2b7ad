package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;

/**
 * The moment in which the primary's role goes from one living member to another (P11). The new
 * primary says that it has the view. The old one goes on for a moment more, takes the view up,
 * stops, and says its last sequence; the new one takes it up as soon as it holds that. So clients
 * wait for two messages and for nobody's attention, nothing is cut, and both journals go on as they
 * are. A view may always be taken up late, so without a word both go on after a moment, and nothing
 * rests on this.
 */
public final class Handover {
  /** For how long the old primary goes on without a word. */
  private static final long READY_PATIENCE_NS = 5_000_000;

  /**
   * And for how long after the new one's word. To hear of the view has held both up, and clients
   * are to have their answers before they wait again.
   */
  private static final long SETTLE_NS = 1_000_000;

  /** The new one begins after the old one, or there is something to cut. */
  private static final long STOP_PATIENCE_NS = 2 * READY_PATIENCE_NS;

  private View next;
  private boolean isArriving;
  private long sinceNs;
  private long readyEpoch;
  private long settledNs;
  private long epoch;
  private long last;

  /**
   * Whether a view that is news is to wait, because it gives the primary's role to another member
   * while both live, and this node is one of the two. Then {@link #due} gives it back.
   */
  public boolean isToWait(View view, View present, Member self, long nowNs) {
    int from = present.primaryId();
    int to = view.primaryId();
    boolean isMove =
        from != to
            && view.version() == present.version() + 1
            && present.names(self.nodeId(), self.incarnation())
            && view.names(from, present.incarnationOf(from))
            && view.names(to, present.incarnationOf(to));
    if (!isMove || (self.nodeId() != from && self.nodeId() != to)) {
      next = null;
      return false;
    }
    if (next == null || next.version() != view.version()) {
      sinceNs = nowNs;
      settledNs = nowNs + SETTLE_NS;
    }
    next = view;
    isArriving = self.nodeId() == to;
    return true;
  }

  /** The new primary has the view. */
  public void onReady(PeerMessage.Ready message) {
    readyEpoch = message.epoch();
  }

  /** The old primary has stopped. */
  public void onStopped(PeerMessage.Stopped message) {
    epoch = message.epoch();
    last = message.lastSequence();
  }

  /** Whether a view waits for the other one's word; {@link #due} gives it back. */
  public boolean isWaiting() {
    return next != null;
  }

  /** The view that has waited for long enough, given the journal's last sequence; null for none. */
  public View due(long held, long nowNs) {
    if (next == null) {
      return null;
    }
    if (readyEpoch != next.epoch()) {
      settledNs = nowNs + SETTLE_NS;
    }
    boolean isTold = isArriving ? epoch == next.epoch() && held >= last : nowNs - settledNs >= 0;
    long patienceNs = isArriving ? STOP_PATIENCE_NS : READY_PATIENCE_NS;
    if (!isTold && nowNs - sinceNs < patienceNs) {
      return null;
    }
    View view = next;
    next = null;
    return view;
  }
}
