package io.hotpair.benchmarks.rig;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * Detects stalls of the entire machine during a measurement, such as those caused by an exhausted
 * CPU quota. The agent only sleeps, so it is normally scheduled as soon as it wakes. A long
 * oversleep therefore indicates a stall.
 */
final class StallDetector implements Agent {
  static final long SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(10);

  /**
   * The oversleep that counts as a stall. It exceeds the usual wait for a core during a benchmark.
   */
  private static final long STALL_NS = TimeUnit.MILLISECONDS.toNanos(30);

  private final BooleanSupplier isCounting;
  private final NanoClock clock;
  private boolean wasCounting;
  private long wokeNs;
  private final AtomicLong stalledNs = new AtomicLong();

  StallDetector(BooleanSupplier isCounting, NanoClock clock) {
    this.isCounting = isCounting;
    this.clock = clock;
  }

  @Override
  public int doWork() {
    long nowNs = clock.nanoTime();
    long oversleptNs = nowNs - wokeNs - SLEEP_NS;
    if (wasCounting && oversleptNs > STALL_NS) {
      stalledNs.addAndGet(oversleptNs);
    }
    wasCounting = isCounting.getAsBoolean();
    wokeNs = nowNs;
    return 0;
  }

  /** Returns the total duration of all stalls. Safe to call from any thread. */
  long stalledNs() {
    return stalledNs.get();
  }

  @Override
  public String roleName() {
    return "sleeper";
  }
}
