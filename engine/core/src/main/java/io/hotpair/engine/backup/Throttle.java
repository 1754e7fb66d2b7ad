package io.hotpair.engine.backup;

import io.hotpair.engine.internal.snapshot.Pacer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Limits the disk rate and the CPU share of a copy, reports its progress, and cancels it. */
final class Throttle {
  /** The number of bytes to process between two checks of the rate limit. */
  private static final int STEP_BYTES = 8 << 10;

  private static final long REPORT_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

  /** The maximum lost time that a stalled copy may make up for by exceeding its rate limit. */
  private static final long MAX_CREDIT_NS = TimeUnit.MILLISECONDS.toNanos(10);

  private final String cluster;
  private final double nsPerByte;
  private final Pacer pacer;
  private final BooleanSupplier isCancelled;
  private final Consumer<CopyProgress> listener;
  private long bytes;
  private long accountedBytes;
  private long dueNs = System.nanoTime();
  private long reportedNs = dueNs;

  /** Thrown out of a copy that was cancelled. */
  static final class CancelledException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Creates a throttle. If {@code bytesPerSecond} is 0, the disk rate is unlimited. */
  Throttle(
      String cluster,
      long bytesPerSecond,
      Pacer pacer,
      BooleanSupplier isCancelled,
      Consumer<CopyProgress> listener) {
    this.cluster = cluster;
    this.nsPerByte = bytesPerSecond == 0 ? 0 : 1e9 / bytesPerSecond;
    this.pacer = pacer;
    this.isCancelled = isCancelled;
    this.listener = listener;
  }

  /** Accounts for bytes that were processed, and waits if the copy is ahead of its rate. */
  void onBytes(long count, String task, double fraction) {
    bytes += count;
    if (bytes - accountedBytes < STEP_BYTES) {
      return;
    }
    pacer.onWork();
    long nowNs = System.nanoTime();
    dueNs = nowNs + Math.max(dueNs - nowNs, -MAX_CREDIT_NS);
    dueNs += (long) ((bytes - accountedBytes) * nsPerByte);
    accountedBytes = bytes;
    do {
      throwIfCancelled();
      LockSupport.parkNanos(Math.min(dueNs - nowNs, MAX_CREDIT_NS));
      nowNs = System.nanoTime();
    } while (dueNs - nowNs > 0);
    if (nowNs - reportedNs >= REPORT_INTERVAL_NS) {
      reportedNs = nowNs;
      listener.accept(new CopyProgress(cluster, task, Math.min(fraction, 1), bytes));
    }
  }

  void throwIfCancelled() {
    if (isCancelled.getAsBoolean() || Thread.currentThread().isInterrupted()) {
      throw new CancelledException();
    }
  }

  /**
   * Returns the CPU limiter. Use it for work that reads only from the page cache, and so needs no
   * limit on the disk rate.
   */
  Pacer pacer() {
    return pacer;
  }
}
