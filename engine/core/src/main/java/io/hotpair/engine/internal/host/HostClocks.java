package io.hotpair.engine.internal.host;

import io.hotpair.transport.channel.Topology;
import java.util.Arrays;
import org.agrona.concurrent.EpochNanoClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * A wall clock that is checked against the clocks of all hosts in the cluster, including the
 * watchdog's host. It returns this host's time if that agrees with the median of all clocks, and
 * otherwise returns the median. With an even number of clocks, the median is the earlier of the two
 * middle values. An early timestamp is the safer error, because a timestamp in the future stays in
 * the journal forever.
 *
 * <p>Each clock is stored as an offset from this process's monotonic clock. A remote clock
 * therefore keeps advancing after its host fails. If the local clock is stepped, the new time is
 * checked against the other clocks before any record uses it. Network delay makes remote clocks
 * appear slightly behind, never ahead.
 *
 * <p>{@link #nanoTime} is thread-safe, does not allocate, and reads only the monotonic clock. Call
 * all other methods on the thread that receives heartbeats.
 */
public final class HostClocks implements EpochNanoClock {
  /**
   * The maximum difference at which two clocks count as agreeing. Clocks that NTP synchronizes
   * never differ by this much, even if only some time servers smear a leap second.
   */
  public static final long AGREEING_NS = 2_000_000_000;

  private static final long REFRESH_INTERVAL_NS = 100_000_000;
  private static final int TRIES = 5;

  /**
   * The maximum time that reading the wall clock may take for the result to count as accurate. The
   * hosts' clocks differ by more than this anyway.
   */
  private static final long READING_NS = 100_000;

  private static final long UNKNOWN = Long.MIN_VALUE;

  private final int ownId;
  private final EpochNanoClock hostClock;
  private final NanoClock nanoClock;
  private final long[] offsetsNs = new long[Topology.WATCHDOG_ID + 1];
  private final ClockOffsets measured = new ClockOffsets();
  private long refreshedAtNs;

  /** One bit for each host that has reported since {@link #takeHeard}. */
  private long heard;

  private volatile long offsetNs;

  /**
   * Creates an instance that initially knows only this host's clock.
   *
   * @param ownId a node id, or {@link Topology#WATCHDOG_ID}
   */
  public HostClocks(int ownId) {
    this(ownId, new SystemClock(), SystemNanoClock.INSTANCE);
  }

  /**
   * Creates an instance with the given clocks. The host clock may be wrong and may be stepped at
   * any time.
   */
  public HostClocks(int ownId, EpochNanoClock hostClock, NanoClock nanoClock) {
    this.ownId = ownId;
    this.hostClock = hostClock;
    this.nanoClock = nanoClock;
    Arrays.fill(offsetsNs, UNKNOWN);
    refresh();
  }

  @Override
  public long nanoTime() {
    return nanoClock.nanoTime() + offsetNs;
  }

  /** Returns this host's monotonic clock. */
  public NanoClock monotonic() {
    return nanoClock;
  }

  /** Returns what {@link #nanoTime} adds to the monotonic clock. */
  public long offsetNs() {
    return offsetNs;
  }

  /**
   * Returns this host's uncorrected time, which the other hosts compare with their own. Call this
   * regularly, because the call also detects steps in the local clock.
   *
   * @return nanoseconds since 1970
   */
  public long hostTimeNs() {
    long nowNs = nanoClock.nanoTime();
    if (nowNs - refreshedAtNs >= REFRESH_INTERVAL_NS) {
      refresh();
    }
    return nowNs + offsetsNs[ownId];
  }

  /** Records the time that another host reported, in nanoseconds since 1970. */
  public void onHeard(int id, long hostTimeNs) {
    if (id == ownId) {
      return; // Another process is using this process's id.
    }
    long heardNs = hostTimeNs - nanoClock.nanoTime();
    boolean isNews = !isKnown(id) || Math.abs(heardNs - offsetsNs[id]) > AGREEING_NS;
    offsetsNs[id] = heardNs;
    heard |= 1L << id;
    if (isNews) {
      // Correct the time before a record gets a timestamp that this report shows to be wrong.
      refresh();
    }
  }

  /**
   * Records a peer's time together with its confirmation of this node's heartbeat. This serves only
   * {@link #measured}, and does not affect the time used for records.
   */
  public void onEcho(int peerId, long hostTimeNs, long heardBeat, long heldNs, long nowNs) {
    measured.onEcho(peerId, heardBeat, heldNs, hostTimeNs - (nowNs + offsetsNs[ownId]), nowNs);
  }

  /** Returns the two-way measurements of the other nodes' clocks. */
  public ClockOffsets measured() {
    return measured;
  }

  private void refresh() {
    offsetsNs[ownId] = ownOffsetNs();
    refreshedAtNs = nanoClock.nanoTime();
    long medianNs = medianNs();
    boolean isAgreeing = Math.abs(offsetsNs[ownId] - medianNs) <= AGREEING_NS;
    offsetNs = isAgreeing ? offsetsNs[ownId] : medianNs;
  }

  /**
   * Measures the local clock's offset. Uses the first reading that is accurate enough, or else the
   * fastest reading.
   */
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

  /** Returns one bit for this host, and for each that has reported since the last call. */
  long takeHeard() {
    long ids = heard | (1L << ownId);
    heard = 0;
    return ids;
  }

  /** Returns whether the host has ever reported its time. */
  boolean isKnown(int id) {
    return offsetsNs[id] != UNKNOWN;
  }

  /**
   * Returns how far a host's clock is ahead of the time used for records. The result is negative if
   * the clock is behind.
   */
  long aheadNs(int id) {
    return offsetsNs[id] - offsetNs;
  }

  /** Returns whether more than half of the known clocks agree with the time used for records. */
  boolean isMajority() {
    int agreeing = count(offsetNs - AGREEING_NS, offsetNs + AGREEING_NS);
    return 2 * agreeing > count(UNKNOWN + 1, Long.MAX_VALUE);
  }
}
