package io.hotpair.engine.kernel.model;

import java.util.concurrent.TimeUnit;

/**
 * Computes the generations of session names. Applications use generations as fencing tokens, so
 * they must rise even if the cluster loses history (R5).
 *
 * <p>Under rules version 6, a generation is the sequence of the record that opened the name. From
 * version 7, it is derived from that record's timestamp.
 */
public final class Generations {
  /**
   * Separates time-based generations from sequences, whatever the clock shows. Until the year 2112,
   * generations stay below 2^53, so every JSON parser preserves their digits.
   */
  private static final long BASE = 1L << 52;

  private Generations() {}

  /** Returns the generation for a record, given the last one that any name has had. */
  public static long next(long last, long timestampNs) {
    return Math.max(last + 1, BASE + TimeUnit.NANOSECONDS.toMicros(Math.max(0, timestampNs)));
  }

  /**
   * Returns a time that is not before the record that has issued a generation of version 7 or
   * later.
   */
  public static long latestTimeNs(long generation) {
    return TimeUnit.MICROSECONDS.toNanos(generation - BASE + 1);
  }

  /** Returns whether a number is small enough to be the sequence of a record. */
  public static boolean isSequence(long number) {
    return number < BASE;
  }
}
