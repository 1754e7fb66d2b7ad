package io.hotpair.engine.kernel.client;

import io.hotpair.engine.kernel.model.RoundTrip;

/**
 * Decides when a client probes the nodes because an answer is late, like TCP's tail loss probe. A
 * receiver notices a lost datagram only when a later one arrives. The probe and its response are
 * those later datagrams. Not thread-safe.
 */
final class LossProbe {
  static final long MIN_TIMEOUT_NS = 1_000_000;

  /** A longer silence is an outage, in which probes would only add load. */
  static final int MAX_PROBES = 3;

  private final RoundTrip roundTrip = new RoundTrip();
  private long quietSinceNs;
  private long timedSequence;
  private long timedSinceNs;
  private int probes;

  void onSent(long clientSequence, long nowNs) {
    quietSinceNs = nowNs;
    if (timedSequence == 0) {
      timedSequence = clientSequence;
      timedSinceNs = nowNs;
    }
  }

  void onAnswer(long clientSequence, long nowNs) {
    probes = 0;
    if (clientSequence == timedSequence) {
      roundTrip.onSample(nowNs - timedSinceNs);
      timedSequence = 0;
    }
    quietSinceNs = nowNs;
  }

  /** Returns whether to send a probe now. Call this only while an operation is unanswered. */
  boolean isDue(long nowNs) {
    long timeoutNs = roundTrip.timeoutNs();
    boolean isDue =
        timeoutNs > 0
            && probes < MAX_PROBES
            && nowNs - quietSinceNs > Math.max(MIN_TIMEOUT_NS, timeoutNs) << probes;
    probes += isDue ? 1 : 0;
    return isDue;
  }
}
