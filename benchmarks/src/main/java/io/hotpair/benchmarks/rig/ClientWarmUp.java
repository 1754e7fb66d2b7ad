package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.system.BenchSystem;
import java.util.List;
import org.agrona.concurrent.YieldingIdleStrategy;

/**
 * Warms up the client code in this JVM against throwaway clusters. All systems share this JVM and
 * part of its code. Without this warm-up, the system that runs first would compile that code for
 * the others.
 */
final class ClientWarmUp {
  private static final long RATE = 10_000;
  private static final long MAX_COMPILATION_S = 10;
  private static final long POLL_MS = 1000;

  private ClientWarmUp() {}

  /** Sends load to a new instance of each system for at most the given time. */
  static void run(
      List<BenchSystem> systems, LoadOptions options, double seconds, ResultCollector findings) {
    for (BenchSystem system : systems) {
      findings.note(system.name() + ": warming up the client on a separate cluster");
      try (Trial trial = new Trial(system, options.cold(), YieldingIdleStrategy.INSTANCE)) {
        trial.loadUntilQuiet(RATE, seconds, JitActivity.ofClient());
      }
    }
    // Methods that are still queued for compilation would take a core from the first run.
    JitActivity jit = JitActivity.ofClient();
    long waitedMs = 0;
    do {
      Tasks.pause(POLL_MS);
      waitedMs += POLL_MS;
    } while (waitedMs < Math.min(seconds, MAX_COMPILATION_S) * 1000
        && !jit.isQuiet(System.nanoTime()));
  }
}
