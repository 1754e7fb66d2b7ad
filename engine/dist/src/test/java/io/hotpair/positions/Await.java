package io.hotpair.positions;

import java.time.Duration;
import java.util.concurrent.Callable;

/** Polls a condition until it holds. */
final class Await {
  private static final Duration DEADLINE = Duration.ofMinutes(3);
  private static final long INTERVAL_MS = 100;

  private Await() {}

  /** The description is computed only at the deadline, so it can show the current state. */
  static void until(Callable<Boolean> condition, Callable<String> description) throws Exception {
    long startNs = System.nanoTime();
    while (!condition.call()) {
      if (System.nanoTime() - startNs > DEADLINE.toNanos()) {
        throw new AssertionError("Timed out waiting for " + description.call());
      }
      Thread.sleep(INTERVAL_MS);
    }
  }
}
