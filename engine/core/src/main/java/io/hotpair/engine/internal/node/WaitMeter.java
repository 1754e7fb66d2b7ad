package io.hotpair.engine.internal.node;

import java.util.function.LongConsumer;
import org.agrona.concurrent.EpochNanoClock;

/**
 * On the primary: how long operations take from their place in the order to their answer. The clock
 * is read once for all that are applied in a turn. Apply thread.
 */
final class WaitMeter {
  private final SharedRole sharedRole;
  private final EpochNanoClock clock;
  private final LongConsumer times;
  private long nowNs;

  WaitMeter(SharedRole sharedRole, EpochNanoClock clock, LongConsumer times) {
    this.sharedRole = sharedRole;
    this.clock = clock;
    this.times = times;
  }

  /** A turn begins. */
  void begin() {
    nowNs = 0;
  }

  /** An operation that was sequenced at a time is answered. */
  void onAnswered(long sequencedNs) {
    if (sharedRole.sequencingEpoch() != 0) {
      nowNs = nowNs == 0 ? clock.nanoTime() : nowNs;
      times.accept(Math.max(0, nowNs - sequencedNs));
    }
  }
}
