package io.hotpair.testing;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.function.Predicate;

/** Waits for a state that is expensive to read, such as the output of a command. */
public final class Await {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);

  /** Faster polling would take the cores from the processes that the test waits for. */
  private static final long PAUSE_MS = 200;

  /** Reads the current state. */
  @FunctionalInterface
  public interface Probe<T> {
    T read() throws IOException;
  }

  private Await() {}

  /** Reads the state until it meets the condition. A timeout fails with the last state. */
  public static <T> void until(Probe<T> probe, Predicate<T> condition)
      throws IOException, InterruptedException {
    until(probe, condition, TIMEOUT);
  }

  static <T> void until(Probe<T> probe, Predicate<T> condition, Duration timeout)
      throws IOException, InterruptedException {
    long startNs = System.nanoTime();
    while (true) {
      T state = probe.read();
      if (condition.test(state)) {
        return;
      }
      assertTrue(
          System.nanoTime() - startNs < timeout.toNanos(),
          () -> "timed out after " + timeout.toSeconds() + " s; the last state was: " + state);
      Thread.sleep(PAUSE_MS);
    }
  }
}
