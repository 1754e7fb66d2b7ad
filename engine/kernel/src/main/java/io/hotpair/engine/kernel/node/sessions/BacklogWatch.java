package io.hotpair.engine.kernel.node.sessions;

import io.hotpair.engine.kernel.node.ring.OperationRing;

/**
 * Keeps a primary's backlog from passing for a failure, on either side (L5). The clients learn that
 * the primary is working, although their probes wait. The primary does not take them for silent
 * while their keep-alives wait. Used on the sequencing thread.
 */
final class BacklogWatch {
  private static final long MAX_INTERVAL_NS = 500_000_000;

  /** The minimum session timeout while keep-alives may wait in their streams, behind operations. */
  private static final long FULL_RING_TIMEOUT_NS = 30_000_000_000L;

  private final OperationRing ring;
  private final ClientNotifier notifier;
  private final long sessionTimeoutNs;
  private final long intervalNs;

  private long checkedNs;
  private long applied;
  private long published;
  private boolean isBacklogged;
  private boolean hasBeenFull;
  private long fullNs;

  BacklogWatch(OperationRing ring, ClientNotifier notifier, long sessionTimeoutNs) {
    this.ring = ring;
    this.notifier = notifier;
    this.sessionTimeoutNs = sessionTimeoutNs;
    intervalNs = Math.min(MAX_INTERVAL_NS, sessionTimeoutNs / 4);
    applied = ring.applied().get();
    published = applied;
  }

  void onDuty(boolean isSequencing, long nowNs) {
    if (isSequencing && ring.freeForClients() == 0) {
      hasBeenFull = true;
      fullNs = nowNs;
    }
    if (Math.abs(nowNs - checkedNs) < intervalNs) {
      return;
    }
    long appliedNow = ring.applied().get();
    // Behind a full ring, requests wait in their streams, however quickly the ring turns over.
    boolean areRequestsWaiting = appliedNow < published || wasFullWithin(intervalNs, nowNs);
    // A primary that applies nothing is stalled, and its clients must notice that.
    isBacklogged = isSequencing && appliedNow > applied && areRequestsWaiting;
    checkedNs = nowNs;
    applied = appliedNow;
    published = ring.lastPublished();
    notifier.onBacklog(isBacklogged);
  }

  /** Handles a repeated request for a session whose opening waits in the ring. */
  void onWaitingOpen(long sessionId, int responseStreamId, String responseChannel) {
    if (isBacklogged) {
      notifier.onSessionOpen(sessionId, responseStreamId, responseChannel);
    }
  }

  /** Returns whether messages may have waited in their streams within the given time. */
  boolean wasFullWithin(long ns, long nowNs) {
    return hasBeenFull && nowNs - fullNs < ns;
  }

  /** Returns how long a client may be silent now. */
  long sessionTimeoutNs(long nowNs) {
    return wasFullWithin(sessionTimeoutNs, nowNs)
        ? Math.max(sessionTimeoutNs, FULL_RING_TIMEOUT_NS)
        : sessionTimeoutNs;
  }
}
