package io.hotpair.engine.internal.storage;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;

/**
 * The time by which files age. It is the earlier of the replicated time and the host's clock, so no
 * single clock deletes anything (E2).
 *
 * <p>A quiet cluster writes no timestamps. The last one is therefore continued by the time that
 * this process has seen passing since. Read this clock several times a second, on one thread.
 */
final class RetentionClock implements EpochClock {
  /** A longer step may be a jump of the monotonic clock, as after a virtual machine's migration. */
  private static final long MAX_STEP_NS = TimeUnit.SECONDS.toNanos(10);

  private final LongSupplier timestampNs;
  private final EpochClock host;
  private final NanoClock monotonic;
  private long lastTimestampNs;
  private long quietNs;
  private long readAtNs;

  /** {@code timestampNs} returns the timestamp of the last applied record, or 0. */
  RetentionClock(LongSupplier timestampNs, EpochClock host, NanoClock monotonic) {
    this.timestampNs = timestampNs;
    this.host = host;
    this.monotonic = monotonic;
    readAtNs = monotonic.nanoTime();
  }

  @Override
  public long time() {
    long latestNs = timestampNs.getAsLong();
    long nowNs = monotonic.nanoTime();
    quietNs = latestNs == lastTimestampNs ? quietNs + Math.min(nowNs - readAtNs, MAX_STEP_NS) : 0;
    lastTimestampNs = latestNs;
    readAtNs = nowNs;
    return Math.min(host.time(), TimeUnit.NANOSECONDS.toMillis(latestNs + quietNs));
  }
}
