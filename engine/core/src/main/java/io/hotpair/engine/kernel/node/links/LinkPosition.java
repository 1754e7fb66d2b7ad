package io.hotpair.engine.kernel.node.links;

import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.Session;

/**
 * Passes a link's position in the replicated state from the apply thread to the sequencing thread.
 * The sequencing thread requests the position, and the apply thread responds in its next duty
 * cycle.
 */
final class LinkPosition {
  private final long sessionId;
  private long number;
  private long epoch;
  private volatile boolean isAsked;
  private boolean isAwaited;
  private volatile Binding binding;

  /** The cluster to which the link is bound, or 0, and whether that can no longer change. */
  record Binding(long clusterId, boolean isFinal) {}

  LinkPosition(long sessionId) {
    this.sessionId = sessionId;
  }

  /**
   * Returns whether the apply thread has reported the link's position, and requests the position if
   * necessary. Call this on the sequencing thread.
   */
  boolean isKnown() {
    if (!isAwaited) {
      isAwaited = true;
      isAsked = true;
    }
    return !isAsked;
  }

  /** Discards the position, so that it is requested again. Call this on the sequencing thread. */
  void forget() {
    isAwaited = false;
  }

  /**
   * Reads the link's position from the replicated state, if the sequencing thread has requested the
   * position. Call this on the apply thread.
   */
  void report(ReplicatedState state) {
    Session session = state.session(sessionId);
    if (state.rules().hotpair() >= ReplicatedState.LINKS_ARE_BOUND) {
      long clusterId = session == null ? 0 : session.linkCluster();
      boolean isFinal = session != null && session.isBindingFinal();
      if (binding == null || binding.clusterId() != clusterId || binding.isFinal() != isFinal) {
        binding = new Binding(clusterId, isFinal);
      }
    }
    if (isAsked) {
      number = session == null ? 0 : session.lastClientSequence();
      epoch = session == null ? 0 : session.linkEpoch();
      isAsked = false;
    }
  }

  /** Returns the number of the last applied output, or 0 if there is none. */
  long number() {
    return number;
  }

  /** Returns the epoch of the last applied output. */
  long epoch() {
    return epoch;
  }

  /** Returns the current binding, which needs no request. Null if the rules version has none. */
  Binding binding() {
    return binding;
  }
}
