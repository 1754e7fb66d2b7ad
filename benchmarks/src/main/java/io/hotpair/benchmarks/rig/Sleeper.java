package io.hotpair.benchmarks.rig;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;

/**
 * A thread that only sleeps while a load counts. It gets a core as soon as it wakes, so where it
 * oversleeps by far the machine as a whole stood still, as one does that has used up its quota of
 * processor time.
 */
final class Sleeper implements Agent {
  static final long SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(10);

  /** More than a thread waits for a core among those of a benchmark. */
  private static final long STANDSTILL_NS = TimeUnit.MILLISECONDS.toNanos(30);

  private final BooleanSupplier isCounting;
  private final NanoClock clock;
  private boolean wasCounting;
  private long wokeNs;
  private final AtomicLong stoodStillNs = new AtomicLong();

  Sleeper(BooleanSupplier isCounting, NanoClock clock) {
    this.isCounting = isCounting;
    this.clock = clock;
  }

  @Override
  public int doWork() {
    long nowNs = clock.nanoTime();
    long oversleptNs = nowNs - wokeNs - SLEEP_NS;
    if (wasCounting && oversleptNs > STANDSTILL_NS) {
      stoodStillNs.addAndGet(oversleptNs);
    }
    wasCounting = isCounting.getAsBoolean();
    wokeNs = nowNs;
    return 0;
  }

  /** All standstills together. Any thread. */
  long stoodStillNs() {
    return stoodStillNs.get();
  }

  @Override
  public String roleName() {
    return "sleeper";
  }
}
