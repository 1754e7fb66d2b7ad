package io.hotpair.engine.internal.wiring;

import io.hotpair.engine.internal.host.IsolatedFaults;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.concurrent.EpochNanoClock;

/**
 * Wraps the application's clock, and returns the last reading if that clock throws an exception.
 * Falling back to the host's clock would be unsafe: the host's clock may be far ahead, and
 * replicated time never moves backwards. Thread-safe.
 */
final class GuardedClock implements EpochNanoClock {
  private final EpochNanoClock clock;
  private final IsolatedFaults faults;
  private final AtomicLong lastNs = new AtomicLong();

  GuardedClock(EpochNanoClock clock, IsolatedFaults faults) {
    this.clock = clock;
    this.faults = faults;
  }

  @Override
  public long nanoTime() {
    try {
      long nowNs = clock.nanoTime();
      lastNs.setRelease(nowNs);
      return nowNs;
    } catch (Throwable e) {
      faults.onCallbackFailed(
          "clock", "The node keeps serving, but timestamps lag and timers may fire late.", e);
      return lastNs.get();
    }
  }
}
