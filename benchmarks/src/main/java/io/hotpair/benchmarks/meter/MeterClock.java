package io.hotpair.benchmarks.meter;

import java.util.concurrent.atomic.AtomicLong;

/** The monotonic clock that all threads of a build read. Only the meter's thread changes it. */
final class MeterClock {
  /** An order then takes about as long as on a fast, idle host. */
  private static final long STEP_NS = 500;

  private final AtomicLong steppedNs = new AtomicLong();
  private volatile boolean isStepped;

  /** From now on, time passes only when the meter's thread reads the clock. */
  void startStepping() {
    steppedNs.set(System.nanoTime());
    isStepped = true;
  }

  /** Returns to the host's clock, so that the other threads' timeouts expire again. */
  void stopStepping() {
    isStepped = false;
  }

  long nanoTime(boolean isMeterThread) {
    long hostNs = System.nanoTime();
    if (!isStepped) {
      return hostNs;
    }
    // It never overtakes the host's clock, so that it need not go back later.
    boolean mayStep = isMeterThread && hostNs - steppedNs.get() > STEP_NS;
    return steppedNs.addAndGet(mayStep ? STEP_NS : 0);
  }
}
