package io.hotpair.fix;

import static com.paritytrading.philadelphia.fix44.FIX44Enumerations.SessionRejectReasonValues.SendingTimeAccuracyProblem;
import static com.paritytrading.philadelphia.fix44.FIX44Tags.SendingTime;

import com.paritytrading.philadelphia.FIXMessage;
import java.time.Instant;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One session's {@link SessionOptions}. Each Logon carries them to the cluster, so that they are
 * replicated.
 */
record SessionPolicy(boolean resetsDaily, boolean dayOrdersExpire, int toleranceS) {
  /** Applies until a gateway sends a policy. It is part of service version 5. */
  static final SessionPolicy INITIAL = new SessionPolicy(false, false, 120);

  private static final int IS_PRESENT = 1;
  private static final int RESETS_DAILY = 2;
  private static final int DAY_ORDERS_EXPIRE = 4;

  /** Describes the gateway and not the session, so the service does not store it. */
  private static final int GATEWAY_RECOVERS = 8;

  private static final int FLAG_BITS = 8;

  /** Returns null for the Logon of an older gateway, which sends no policy and cannot reset. */
  static @Nullable SessionPolicy decode(long bits) {
    return (bits & IS_PRESENT) == 0
        ? null
        : new SessionPolicy(
            (bits & RESETS_DAILY) != 0, (bits & DAY_ORDERS_EXPIRE) != 0, (int) (bits >> FLAG_BITS));
  }

  /** Returns whether the gateway that has sent a Logon can number a {@link Recovery}. */
  static boolean canRecover(long bits) {
    return (bits & IS_PRESENT) != 0 && (bits & GATEWAY_RECOVERS) != 0;
  }

  long encodeForLogon() {
    return encode() | GATEWAY_RECOVERS;
  }

  long encode() {
    return ((long) toleranceS << FLAG_BITS)
        | IS_PRESENT
        | (resetsDaily ? RESETS_DAILY : 0)
        | (dayOrdersExpire ? DAY_ORDERS_EXPIRE : 0);
  }

  /** Returns a message's SendingTime in milliseconds since 1970, unless it is too far off. */
  long sendingTimeMs(FIXMessage message, long nowNs) throws Refusal {
    long sentMs = Timestamps.epochMs(message, SendingTime);
    long nowMs = TimeUnit.NANOSECONDS.toMillis(nowNs);
    if (toleranceS > 0 && Math.abs(nowMs - sentMs) > TimeUnit.SECONDS.toMillis(toleranceS)) {
      throw new Refusal(
          SendingTime,
          SendingTimeAccuracyProblem,
          "SendingTime must be within "
              + toleranceS
              + " s of "
              + Instant.ofEpochMilli(nowMs)
              + ": check your clock, and send UTC");
    }
    return sentMs;
  }
}
