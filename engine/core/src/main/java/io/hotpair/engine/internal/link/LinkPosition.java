package io.hotpair.engine.internal.link;

import io.hotpair.engine.internal.session.ReplicatedState;
import io.hotpair.engine.internal.session.Session;

/**
 * How far the replicated state has come with a link. The sequencing thread asks, the apply thread
 * answers with its next turn.
 */
final class LinkPosition {
  private final long sessionId;
  private long number;
  private long epoch;
  private volatile boolean isAsked;
  private boolean isAwaited;

  LinkPosition(long sessionId) {
    this.sessionId = sessionId;
  }

  /** Whether it is known; if not, it is asked for. Sequencing thread. */
  boolean isKnown() {
    if (!isAwaited) {
      isAwaited = true;
      isAsked = true;
    }
    return !isAsked;
  }

  /** What was learned is used up. Sequencing thread. */
  void forget() {
    isAwaited = false;
  }

  /** Answers, if it was asked. Apply thread. */
  void tell(ReplicatedState state) {
    if (isAsked) {
      Session session = state.session(sessionId);
      number = session == null ? 0 : session.lastClientSequence();
      epoch = session == null ? 0 : session.linkEpoch();
      isAsked = false;
    }
  }

  /** The last output that was applied; 0 for none. */
  long number() {
    return number;
  }

  /** Epoch of that one. */
  long epoch() {
    return epoch;
  }
}
