package io.hotpair.engine.internal.host;

import io.hotpair.engine.kernel.model.NodeIds;
import java.util.Arrays;

/**
 * Measures the other nodes' clocks against this host's, as NTP does. A peer's heartbeat names the
 * last heartbeat that it has received from this node, and says for at least how long it has had it.
 * The peer therefore read its clock between two known times on this host. The measurement is the
 * middle of the shortest such interval in each period, and its uncertainty is half that interval.
 *
 * <p>Allocates nothing. Use this class on the thread that sends and receives heartbeats.
 */
public final class ClockOffsets {
  /** The result for a peer that has confirmed no heartbeat in the last period. */
  public static final long UNKNOWN = Long.MAX_VALUE;

  /** A power of two. An inactive node confirms a heartbeat up to a quarter of a second later. */
  private static final int REMEMBERED_BEATS = 4096;

  private final long[] sentNs = new long[REMEMBERED_BEATS];
  private final long[] bestAheadNs = unknown();
  private final long[] bestUncertaintyNs = unknown();
  private final long[] aheadNs = unknown();
  private final long[] uncertaintyNs = unknown();
  private long lastBeat;

  private static long[] unknown() {
    long[] values = new long[NodeIds.MAX];
    Arrays.fill(values, UNKNOWN);
    return values;
  }

  /** Notes a time on the monotonic clock at which this node had not yet sent a heartbeat. */
  public void onSending(long beat, long nowNs) {
    lastBeat = beat;
    sentNs[(int) beat & (REMEMBERED_BEATS - 1)] = nowNs;
  }

  /**
   * Takes a sample from a peer's heartbeat.
   *
   * @param heardBeat this node's last heartbeat that the peer has received, or 0
   * @param heldNs the least time from that heartbeat's arrival until the peer read its clock
   * @param aheadOfArrivalNs the peer's clock in the heartbeat, minus this host's clock now
   * @param nowNs the time on the monotonic clock
   */
  void onEcho(int peerId, long heardBeat, long heldNs, long aheadOfArrivalNs, long nowNs) {
    if (heardBeat < 1 || heardBeat > lastBeat || lastBeat - heardBeat >= REMEMBERED_BEATS) {
      return;
    }
    long roundTripNs = nowNs - sentNs[(int) heardBeat & (REMEMBERED_BEATS - 1)] - heldNs;
    long halfNs = (roundTripNs + 1) / 2;
    // The time is negative if the peer means a heartbeat from before this node's restart.
    if (roundTripNs >= 0 && halfNs <= bestUncertaintyNs[peerId]) {
      bestUncertaintyNs[peerId] = halfNs;
      bestAheadNs[peerId] = aheadOfArrivalNs + halfNs;
    }
  }

  /** Makes the best samples since the last call the results. */
  public void endPeriod() {
    System.arraycopy(bestAheadNs, 0, aheadNs, 0, aheadNs.length);
    System.arraycopy(bestUncertaintyNs, 0, uncertaintyNs, 0, uncertaintyNs.length);
    Arrays.fill(bestAheadNs, UNKNOWN);
    Arrays.fill(bestUncertaintyNs, UNKNOWN);
  }

  /** Returns how far a peer's clock was ahead of this host's, or {@link #UNKNOWN}. */
  public long aheadNs(int peerId) {
    return aheadNs[peerId];
  }

  /**
   * Returns the shortest round trip to a peer in this period and the last, or 0 if there is none.
   */
  public long roundTripNs(int peerId) {
    long halfNs = Math.min(uncertaintyNs[peerId], bestUncertaintyNs[peerId]);
    return halfNs == UNKNOWN ? 0 : Math.max(1, 2 * halfNs);
  }

  /** Returns the largest possible error of {@link #aheadNs}, or {@link #UNKNOWN}. */
  public long uncertaintyNs(int peerId) {
    return uncertaintyNs[peerId];
  }
}
