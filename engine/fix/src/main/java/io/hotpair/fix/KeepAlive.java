package io.hotpair.fix;

import io.hotpair.fix.FixOperation.Kind;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Decides when a connection needs a Heartbeat or a TestRequest, and when it is dead. */
final class KeepAlive {
  private static final long MAX_HEARTBEAT_S = TimeUnit.DAYS.toSeconds(1);

  /** Bounds the reports that a reset repeats after a lost connection to about this period. */
  static final long RECEIPT_DELAY_NS = TimeUnit.SECONDS.toNanos(3);

  /** The heartbeat interval, or 0 if the counterparty wants no heartbeats. */
  private final long heartbeatNs;

  /** Offers an operation without a text, and returns whether the client has taken it. */
  private final Predicate<Kind> offer;

  private long receivedNs;
  private long sentNs;
  private long confirmedNs;
  private boolean isHeartbeatOffered;
  private boolean isTestOffered;

  KeepAlive(long heartbeatSeconds, Predicate<Kind> offer, long nowNs) {
    heartbeatNs =
        TimeUnit.SECONDS.toNanos(Math.max(0, Math.min(heartbeatSeconds, MAX_HEARTBEAT_S)));
    this.offer = offer;
    receivedNs = nowNs;
    sentNs = nowNs;
    confirmedNs = nowNs;
  }

  void onReceived(long nowNs) {
    receivedNs = nowNs;
    isTestOffered = false;
  }

  void onSent(long nowNs) {
    sentNs = nowNs;
    isHeartbeatOffered = false;
  }

  /**
   * Asks the counterparty to confirm its reports when that is due, and returns true if it has
   * asked.
   */
  boolean requestReceipt(boolean isNeeded, long nowNs) {
    boolean hasAsked =
        isNeeded && nowNs - confirmedNs >= RECEIPT_DELAY_NS && offer.test(Kind.TEST_DUE);
    if (hasAsked || !isNeeded) {
      confirmedNs = nowNs;
    }
    return hasAsked;
  }

  void poll(long nowNs) throws IOException {
    if (heartbeatNs == 0) {
      return;
    }
    if (!isHeartbeatOffered && nowNs - sentNs >= heartbeatNs) {
      isHeartbeatOffered = offer.test(Kind.HEARTBEAT_DUE);
    }
    long silentNs = nowNs - receivedNs;
    if (!isTestOffered && silentNs > heartbeatNs + heartbeatNs / 2) {
      isTestOffered = offer.test(Kind.TEST_DUE);
    }
    if (silentNs > 3 * heartbeatNs) {
      throw new IOException("it was silent for three times its HeartBtInt");
    }
  }
}
