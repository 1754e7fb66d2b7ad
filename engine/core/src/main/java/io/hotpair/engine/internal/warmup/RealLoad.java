package io.hotpair.engine.internal.warmup;

import java.util.concurrent.TimeUnit;

/**
 * Measures the real node's load, to which the warm-up yields. It counts appended records, because a
 * cold node that competes with the warm-up applies only a few. Not thread-safe.
 */
final class RealLoad {
  /** A node that appends more records a second than this is busy. */
  static final long BUSY_RATE = 500;

  /** A node stays busy for this long after its load has dropped, because bursts come in groups. */
  static final long HOLD_NS = TimeUnit.MILLISECONDS.toNanos(500);

  /** After this many records, the real load has run the data path as often as the warm-up would. */
  static final long ENOUGH_RECORDS = 20_000;

  private static final long NS_PER_RECORD = TimeUnit.SECONDS.toNanos(1) / BUSY_RATE;

  /** A longer interval would hide a burst that began shortly before the sample. */
  private static final long MAX_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

  private long lastAppended;
  private long lastNs;
  private long busyUntilNs;
  private long served;

  /** Starts to measure at the given append position. */
  RealLoad(long appended, long nowNs) {
    lastAppended = appended;
    lastNs = nowNs;
    busyUntilNs = nowNs;
  }

  /**
   * Takes a sample. Call this every few tens of milliseconds.
   *
   * @param isCatchingUp whether the node is catching up, or is helping another node to catch up.
   */
  void sample(long appended, boolean isCatchingUp, long nowNs) {
    long records = Math.max(0, appended - lastAppended);
    if (isCatchingUp || records > Math.min(nowNs - lastNs, MAX_INTERVAL_NS) / NS_PER_RECORD) {
      busyUntilNs = nowNs + HOLD_NS;
    }
    served += isCatchingUp ? 0 : records;
    lastAppended = appended;
    lastNs = nowNs;
  }

  /** Returns whether the warm-up must pause. */
  boolean isBusy() {
    return lastNs - busyUntilNs < 0;
  }

  /** Returns whether the real load has made the warm-up unnecessary. */
  boolean isEnough() {
    return served >= ENOUGH_RECORDS;
  }
}
