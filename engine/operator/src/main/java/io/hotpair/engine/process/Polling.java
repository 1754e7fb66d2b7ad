package io.hotpair.engine.process;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Waits for a condition that depends on other processes, by polling it. */
public final class Polling {
  /** A timeout that never expires. */
  public static final long FOREVER = Long.MAX_VALUE;

  private Polling() {}

  /** An action that runs between two checks of the condition. */
  @FunctionalInterface
  public interface Step<E extends Exception> {
    void run() throws E;
  }

  /**
   * Runs the step and pauses, repeatedly, until the condition is true. Returns false on timeout.
   */
  public static <E extends Exception> boolean until(
      BooleanSupplier condition, long timeoutS, long pauseMs, Step<E> step)
      throws E, InterruptedException {
    long startNs = System.nanoTime();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(timeoutS)) {
        return false;
      }
      step.run();
      Thread.sleep(pauseMs);
    }
    return true;
  }
}
