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

  /**
   * The maximum time that counts as work between two sleeps. Any longer time is assumed to have
   * been a JVM pause or a wait for the disk.
   */
  private static final long LONGEST_SLICE_NS = 5_000_000;

  private static final int FULL_CORE = 100;

  private final int percent;
  private final NanoClock clock;
  private final LongConsumer rest;
  private final Runnable check;
  private long sliceStartNs;

  /** Creates a pacer that allows the given percentage of one core, from 1 to 100. */
  public Pacer(int percent, NanoClock clock) {
    this(percent, clock, LockSupport::parkNanos);
  }

  Pacer(int percent, NanoClock clock, LongConsumer rest) {
    this(percent, clock, rest, () -> {});
  }

  private Pacer(int percent, NanoClock clock, LongConsumer rest, Runnable check) {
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

  /** Returns a pacer with a smaller share of a core, for work that is not urgent. */
  Pacer leisurely() {
    return new Pacer(Math.max(1, percent * 2 / 5), clock, rest, check);
  }

  /** Returns a pacer that never sleeps, but runs the same checks. */
  Pacer unlimited() {
    return none().checking(check);
  }

  /** Returns a pacer that also runs a check after each step. The check throws to abort the work. */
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
    check.run();
    long restNs = restNs();
    if (restNs > 0) {
      rest.accept(restNs);
      sliceStartNs = clock.nanoTime();
    }
  }

  /** Returns how long to sleep now, or 0 to keep working. */
  long restNs() {
    long workedNs = Math.min(clock.nanoTime() - sliceStartNs, LONGEST_SLICE_NS);
    return workedNs < SLICE_NS ? 0 : workedNs * (FULL_CORE - percent) / percent;
  }
}
