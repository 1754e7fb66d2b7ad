package io.hotpair.engine.internal.snapshot;

import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import org.agrona.concurrent.NanoClock;

/**
 * Keeps a background thread to a share of one core, in slices of a hundred microseconds, so that it
 * never holds the threads that answer clients up for long. One thread at a time.
 */
public final class Pacer {
  private static final long SLICE_NS = 100_000;

  /** What is longer was no work, but a pause or a wait for the disk. */
  private static final long LONGEST_SLICE_NS = 5_000_000;

  private static final int WHOLE = 100;

  private final int percent;
  private final NanoClock clock;
  private final LongConsumer rest;
  private final Runnable check;
  private long sliceStartNs;

  /** With a share of one core, 1 to 100. */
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

  /** One that never rests. */
  public static Pacer none() {
    return new Pacer(WHOLE, () -> 0);
  }

  /** One with less of a core, for what may take its time. */
  Pacer leisurely() {
    return new Pacer(Math.max(1, percent * 2 / 5), clock, rest, check);
  }

  /** Returns a pacer that also runs a check after each step; the check throws to end the work. */
  Pacer checking(Runnable check) {
    return new Pacer(percent, clock, rest, check);
  }

  /** Some work was done: rests if it is time. */
  public void onWork() {
    check.run();
    long restNs = restNs();
    if (restNs > 0) {
      rest.accept(restNs);
      sliceStartNs = clock.nanoTime();
    }
  }

  /** How long it is time to rest for now; 0: go on. */
  long restNs() {
    long workedNs = Math.min(clock.nanoTime() - sliceStartNs, LONGEST_SLICE_NS);
    return workedNs < SLICE_NS ? 0 : workedNs * (WHOLE - percent) / percent;
  }
}
