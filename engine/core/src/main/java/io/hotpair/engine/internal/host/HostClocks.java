package io.hotpair.engine.internal.host;

import io.hotpair.transport.Topology;
import java.util.Arrays;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * What time it is, by the clocks of all hosts of a pair, the watchdog's too. It is this host's time
 * as long as that agrees with the median of them all, and else the median. Where their number is
 * even, that is the earlier one of the two in the middle: what is behind can be caught up with, but
 * a record that is ahead of time stays so for good.
 *
 * <p>Each clock is kept as its difference to this process's monotonic clock. So one that was heard
 * once goes on counting when its host is gone, as in a failover, and a step of this host's own
 * clock is compared before any record has it. What others say is late by its way, which makes them
 * seem behind, and never ahead.
 *
 * <p>The time is for any thread, and neither allocates nor asks the system for more than its
 * monotonic clock. All else is for the thread that hears the others.
 */
public final class HostClocks implements EpochNanoClock {
  /**
   * Clocks that differ by less agree. No clock that is kept by NTP is ever so far off, not even in
   * the day of a leap second, which some spread and others do not.
   */
  public static final long AGREEING_NS = 2_000_000_000;

  private static final long LOOK_INTERVAL_NS = 100_000_000;
  private static final int TRIES = 5;

  /** A reading that takes less is exact enough: hosts' clocks differ by more. */
  private static final long READING_NS = 100_000;

  private static final long UNKNOWN = Long.MIN_VALUE;

  private final int ownId;
  private final EpochNanoClock hostClock;
  private final NanoClock nanoClock;
  private final long[] offsetsNs = new long[Topology.WATCHDOG_ID + 1];
  private long lookedAtNs;
  private volatile long offsetNs;

  /**
   * Knows this host's clock only, at first. The id is a node's, or {@link Topology#WATCHDOG_ID}.
   */
  public HostClocks(int ownId) {
    this(ownId, new SystemClock(), SystemNanoClock.INSTANCE);
  }

  /** The same with a host's clock that may be wrong, and may be set at any time. */
  public HostClocks(int ownId, EpochNanoClock hostClock, NanoClock nanoClock) {
    this.ownId = ownId;
    this.hostClock = hostClock;
    this.nanoClock = nanoClock;
    Arrays.fill(offsetsNs, UNKNOWN);
    look();
  }

  @Override
  public long nanoTime() {
    return nanoClock.nanoTime() + offsetNs;
  }

  /**
   * This host's own clock, right or wrong, for the others to compare theirs with. To be asked all
   * the time: it is how a step of that clock is noticed.
   *
   * @return nanoseconds since 1970.
   */
  public long hostTimeNs() {
    long nowNs = nanoClock.nanoTime();
    if (nowNs - lookedAtNs >= LOOK_INTERVAL_NS) {
      look();
    }
    return nowNs + offsetsNs[ownId];
  }

  /** Another host says what its clock shows, in nanoseconds since 1970. */
  public void onHeard(int id, long hostTimeNs) {
    if (id == ownId) {
      return; // another process with this one's id
    }
    long heardNs = hostTimeNs - nanoClock.nanoTime();
    boolean isNews = !isKnown(id) || Math.abs(heardNs - offsetsNs[id]) > AGREEING_NS;
    offsetsNs[id] = heardNs;
    if (isNews) {
      look(); // before a record has a time that this one shows to be wrong
    }
  }

  private void look() {
    offsetsNs[ownId] = ownOffsetNs();
    lookedAtNs = nanoClock.nanoTime();
    long medianNs = medianNs();
    boolean isAgreeing = Math.abs(offsetsNs[ownId] - medianNs) <= AGREEING_NS;
    offsetNs = isAgreeing ? offsetsNs[ownId] : medianNs;
  }

  /** The first try that is exact enough counts, or else the one that was interrupted least. */
  private long ownOffsetNs() {
    long bestNs = Long.MAX_VALUE;
    long bestOffsetNs = 0;
    long beforeNs = nanoClock.nanoTime();
    for (int i = 0; i < TRIES && bestNs >= READING_NS; i++) {
      long epochNs = hostClock.nanoTime();
      long afterNs = nanoClock.nanoTime();
      if (afterNs - beforeNs < bestNs) {
        bestNs = afterNs - beforeNs;
        bestOffsetNs = epochNs - (beforeNs + bestNs / 2);
      }
      beforeNs = afterNs;
    }
    return bestOffsetNs;
  }

  private long medianNs() {
    int middle = (count(UNKNOWN + 1, Long.MAX_VALUE) - 1) / 2;
    for (long candidateNs : offsetsNs) {
      if (candidateNs != UNKNOWN
          && count(UNKNOWN + 1, candidateNs - 1) <= middle
          && count(UNKNOWN + 1, candidateNs) > middle) {
        return candidateNs;
      }
    }
    throw new IllegalStateException("invariant: this host's clock is always known");
  }

  private int count(long fromNs, long toNs) {
    int count = 0;
    for (long offset : offsetsNs) {
      count += offset >= fromNs && offset <= toNs ? 1 : 0;
    }
    return count;
  }

  /** Whether a host has ever said what its clock shows. */
  boolean isKnown(int id) {
    return offsetsNs[id] != UNKNOWN;
  }

  /** How far a host's clock is ahead of the time that records get here; below 0: behind. */
  long aheadNs(int id) {
    return offsetsNs[id] - offsetNs;
  }

  /** Whether more than half of all clocks agree with the time that records get here. */
  boolean isMajority() {
    int agreeing = count(offsetNs - AGREEING_NS, offsetNs + AGREEING_NS);
    return 2 * agreeing > count(UNKNOWN + 1, Long.MAX_VALUE);
  }
}
