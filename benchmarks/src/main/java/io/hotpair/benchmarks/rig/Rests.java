package io.hotpair.benchmarks.rig;

import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * Interrupts a warm-up load with rests, in which the JIT compilers get the cores. A node's
 * optimizing compiler has a low priority, so it would get little of a busy core.
 *
 * <p>The rests are short, because the JVM drops a method from the compiler's queue if it has not
 * run for 50 ms. Not thread-safe.
 */
public final class Rests implements IdleStrategy {
  private static final long LOAD_NS = TimeUnit.MILLISECONDS.toNanos(10);
  private static final long REST_MS = 25;

  private final IdleStrategy underLoad;
  private final BooleanSupplier isWarmingUp;
  private long restedNs = System.nanoTime();

  /** Creates a strategy that rests only while {@code isWarmingUp} is true. */
  public Rests(IdleStrategy underLoad, BooleanSupplier isWarmingUp) {
    this.isWarmingUp = isWarmingUp;
    this.underLoad = underLoad;
  }

  @Override
  public void idle(int workCount) {
    if (workCount == 0 && isWarmingUp.getAsBoolean() && System.nanoTime() - restedNs > LOAD_NS) {
      Tasks.pause(REST_MS);
      restedNs = System.nanoTime();
    } else {
      underLoad.idle(workCount);
    }
  }

  @Override
  public void idle() {
    idle(0);
  }

  @Override
  public void reset() {
    underLoad.reset();
  }
}
