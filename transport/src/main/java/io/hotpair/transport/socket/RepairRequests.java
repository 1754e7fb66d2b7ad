package io.hotpair.transport.socket;

import io.hotpair.transport.channel.DriverSettings;
import java.util.concurrent.TimeUnit;

/**
 * Limits what the NAKs of one inbound stream request. Aeron repeats a NAK for the whole gap at a
 * fixed interval. On a long, narrow or broken path, the sender would then send little but
 * retransmissions. Use it only on the receiver thread.
 */
final class RepairRequests {
  /** Random loss does not hit the same datagram this often, for this long. */
  static final int HOPELESS_REPEATS = 8;

  static final long HOPELESS_NS = TimeUnit.MILLISECONDS.toNanos(300);

  private static final long NONE = -1;

  private final int mtuLength;
  private long gapStart = NONE;
  private long gapSinceNs;
  private long requestedEnd;
  private long requestedNs;
  private long roundTripNs;
  private boolean isAwaitingReply;
  private int repeatsWhileHeard;

  RepairRequests(int mtuLength) {
    this.mtuLength = mtuLength;
  }

  /**
   * Returns how many bytes of a gap to request. A request that may repeat an earlier one asks for a
   * single datagram. The rest is requested once that datagram has arrived.
   */
  int onNak(long position, int length, long nowNs) {
    isAwaitingReply = true;
    if (position != gapStart) {
      gapStart = position;
      gapSinceNs = nowNs;
      repeatsWhileHeard = 0;
      if (position >= requestedEnd || nowNs - requestedNs > 2 * roundTripNs) {
        requestedEnd = position + length;
        requestedNs = nowNs;
        return length;
      }
    }
    return Math.min(length, mtuLength);
  }

  /** Handles a datagram. Returns true if the path seems to lose only large datagrams. */
  boolean onDatagram(long position, int length, long nowNs) {
    if (gapStart == NONE) {
      return false;
    }
    if (position <= gapStart && gapStart < position + length) {
      // The repair may have waited for the end of an outage, so the estimate rises only gradually.
      roundTripNs =
          Math.min(nowNs - gapSinceNs, 2 * roundTripNs + DriverSettings.NAK_RETRY_DELAY_NS);
      gapStart = NONE;
      return false;
    }
    boolean isFirstSinceNak = isAwaitingReply;
    isAwaitingReply = false;
    if (length == mtuLength) {
      repeatsWhileHeard = 0;
    }
    return isFirstSinceNak
        && ++repeatsWhileHeard >= HOPELESS_REPEATS
        && nowNs - gapSinceNs >= HOPELESS_NS;
  }
}
