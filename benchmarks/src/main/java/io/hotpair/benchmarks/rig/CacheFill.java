package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.engine.config.Setting;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Fills the answer caches of many sessions before they are measured. Empty caches make snapshots
 * and restarts cheaper than they are after an hour.
 *
 * @param operations how many operations fill them, if the sessions take turns
 */
record CacheFill(long operations) {
  /** Even empty answers have used up the nodes' 256 MiB by then. */
  private static final long MAX_ANSWERS = 1 << 22;

  static CacheFill of(RunningSystem system, int sessions) {
    long window = system.clientSettings().getInt(Setting.SESSION_WINDOW);
    return new CacheFill(Math.min(MAX_ANSWERS, sessions * window));
  }

  /** Repeats a step of load until the caches are full, or the time is up. */
  void run(LongSupplier sent, Runnable step, double maxSeconds) {
    long endNs = System.nanoTime() + (long) (maxSeconds * TimeUnit.SECONDS.toNanos(1));
    while (sent.getAsLong() < operations && System.nanoTime() - endNs < 0) {
      step.run();
    }
  }

  /** Returns the figure for a measurement that began after this many operations. */
  Map<String, Double> figures(long sent) {
    return Map.of(RunResult.CACHES_FILLED, Math.min(100, 100.0 * sent / operations));
  }
}
