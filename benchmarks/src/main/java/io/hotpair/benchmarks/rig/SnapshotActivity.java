package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.RunningSystem;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Finds out whether a node has worked on a snapshot, from the CPU time of its snapshot thread. The
 * event log would show only the snapshots that have ended.
 */
final class SnapshotActivity {
  /** Linux keeps 15 characters of a thread's name. */
  private static final String THREAD = "hotpair-snapsho";

  /** The idle threads of a pair use well below this share of a core. */
  private static final double BUSY_SHARE = 0.02;

  private final LongSupplier cpuMs;
  private final long startMs;
  private final long startNs = System.nanoTime();

  SnapshotActivity(RunningSystem system, Runnable poll) {
    cpuMs = system.cpuMs(THREAD, poll);
    startMs = cpuMs.getAsLong();
  }

  /** Returns whether a node has worked on a snapshot since this object was created. */
  boolean hasRun() {
    long usedMs = cpuMs.getAsLong() - startMs;
    long elapsedMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    return usedMs > 1 + BUSY_SHARE * elapsedMs;
  }

  Map<String, Double> figures() {
    return Map.of(RunResult.SNAPSHOT_RAN, hasRun() ? 1.0 : 0.0);
  }
}
