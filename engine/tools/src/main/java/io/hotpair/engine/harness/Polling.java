package io.hotpair.engine.harness;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Waits for what other processes do, which can only be looked at again and again. */
public final class Polling {
  /** A timeout for as long as it takes. */
  public static final long FOR_EVER = Long.MAX_VALUE;

  private Polling() {}

  /** What is done between two looks. */
  @FunctionalInterface
  public interface Step<E extends Exception> {
    void run() throws E;
  }

  /** Does a step and pauses until a condition holds; false if it does not within the time. */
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
