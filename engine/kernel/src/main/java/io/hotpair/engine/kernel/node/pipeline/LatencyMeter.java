package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.node.membership.SharedRole;
import java.util.function.LongConsumer;
import org.agrona.concurrent.EpochNanoClock;

/**
 * Measures the time from sequencing an operation to answering it, on the primary. The clock is read
 * once per batch of applied records. Runs on the apply thread.
 */
final class LatencyMeter {
  private final SharedRole sharedRole;
  private final EpochNanoClock clock;
  private final LongConsumer times;
  private long nowNs;

  LatencyMeter(SharedRole sharedRole, EpochNanoClock clock, LongConsumer times) {
    this.sharedRole = sharedRole;
    this.clock = clock;
    this.times = times;
  }

  /**
   * Starts a new batch of applied records. The clock is read again for the batch's first answer.
   */
  void begin() {
    nowNs = 0;
  }

  /** Records the latency of an operation that was sequenced at the given time. */
  void onAnswered(long sequencedNs) {
    if (sharedRole.sequencingEpoch() != 0) {
      if (nowNs == 0) {
        nowNs = clock.nanoTime();
      }
      times.accept(Math.max(0, nowNs - sequencedNs));
    }
  }
}
