package io.hotpair.engine.lab.simulator.service;

/**
 * The timers that an operation of a {@link SimService} schedules, whose ids name that operation.
 */
public final class SimTimers {
  /** The time from an operation to the deadline of its timers. */
  public static final long DELAY_NS = 3_000_000;

  /** The maximum number of timers of one operation. */
  public static final int MAX_PER_OPERATION = 8;

  /** The timer whose callback throws. */
  static final long POISONED = 1L << 50;

  private SimTimers() {}

  static long id(long sequence, int index) {
    return sequence * MAX_PER_OPERATION + index;
  }

  /** Returns the operation that has scheduled a timer, or 0 for any other timer. */
  public static long scheduledAt(long id) {
    return id > 0 && id < POISONED ? id / MAX_PER_OPERATION : 0;
  }
}
