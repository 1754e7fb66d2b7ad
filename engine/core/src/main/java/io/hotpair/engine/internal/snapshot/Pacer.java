package io.hotpair.engine.internal.snapshot;

import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.agrona.concurrent.NanoClock;

/**
 * Limits a background thread to a share of one core. The thread works in slices of 100
 * microseconds, so it never delays the threads that serve clients for long. Not thread-safe.
 */
public final class Pacer {
  private static final long SLICE_NS = 100_000;

  /** Any longer time between two sleeps was not work, but a JVM pause or a wait for the disk. */
  private static final long LONGEST_SLICE_NS = 5_000_000;

  private static final long CHECK_NS = 20_000;
  private static final int FULL_CORE = 100;

  private final int percent;
  private final NanoClock clock;
  private final LongConsumer rest;
  private final Runnable check;
  private long sliceStartNs;
  private long checkedNs;

  /** Creates a pacer that allows the given percentage of one core, from 1 to 100. */
  public Pacer(int percent, NanoClock clock) {
    this(percent, clock, LockSupport::parkNanos, () -> {});
  }

  Pacer(int percent, NanoClock clock, LongConsumer rest, Runnable check) {
    this.check = check;
    this.percent = percent;
    this.clock = clock;
    this.rest = rest;
    sliceStartNs = clock.nanoTime();
  }

  /** Returns a pacer that never sleeps. */
  public static Pacer none() {
    return new Pacer(FULL_CORE, () -> 0);
  }

  /** Returns a pacer with a smaller share of a core, unless this one has no limit. */
  Pacer leisurely() {
    return isUnlimited() ? this : new Pacer(Math.max(1, percent * 2 / 5), clock, rest, check);
  }

  boolean isUnlimited() {
    return percent == FULL_CORE;
  }

  /** Returns a pacer that never sleeps, but runs the same checks. */
  Pacer unlimited() {
    return new Pacer(FULL_CORE, clock, rest, check);
  }

  /** Returns a pacer that also runs a check between steps. The check throws to abort the work. */
  public Pacer checking(Runnable further) {
    Runnable both =
        () -> {
          check.run();
          further.run();
        };
    return new Pacer(percent, clock, rest, both);
  }

  /** Records a step of work, and sleeps if the current slice is used up. */
  public void onWork() {
    long nowNs = clock.nanoTime();
    if (nowNs > checkedNs && nowNs - checkedNs < CHECK_NS) {
      return; // a check of the heap costs more than a quick step
    }
    checkedNs = nowNs;
    check.run();
    long restNs = restNs(nowNs);
    if (restNs > 0) {
      rest.accept(restNs);
      sliceStartNs = clock.nanoTime();
    }
  }

  /** Returns how long to sleep now, or 0 to keep working. */
  long restNs(long nowNs) {
    long workedNs = Math.min(nowNs - sliceStartNs, LONGEST_SLICE_NS);
    return workedNs < SLICE_NS ? 0 : workedNs * (FULL_CORE - percent) / percent;
  }
}
