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

  /** Describes one Logon, whose SendingTime agrees with the gateway's clock. */
  private static final int GATEWAY_CONFIRMS_TIME = 16;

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

  static boolean isTimeConfirmed(long bits) {
    return (bits & IS_PRESENT) != 0 && (bits & GATEWAY_CONFIRMS_TIME) != 0;
  }

  long encodeForLogon() {
    return encode() | GATEWAY_RECOVERS;
  }

  /** Like {@link #encodeForLogon()}, with the gateway's opinion of the Logon's SendingTime. */
  long encodeForLogon(long sentMs, long gatewayMs) {
    boolean isAgreed = Math.abs(gatewayMs - sentMs) <= agreeingMs();
    return encodeForLogon() | (isAgreed ? GATEWAY_CONFIRMS_TIME : 0);
  }

  /** A session without a tolerance still needs the right day for its resets. */
  private long agreeingMs() {
    return TimeUnit.SECONDS.toMillis(toleranceS > 0 ? toleranceS : INITIAL.toleranceS);
  }

  /**
   * Returns how far the cluster's time is ahead of a SendingTime that the gateway has confirmed, or
   * 0 if they agree. Two clocks outvote the replicated time, which cannot go back after an error.
   */
  long leadMs(long sentMs, long nowNs) {
    long leadMs = TimeUnit.NANOSECONDS.toMillis(nowNs) - sentMs;
    return leadMs > agreeingMs() ? leadMs : 0;
  }

  long encode() {
    return ((long) toleranceS << FLAG_BITS)
        | IS_PRESENT
        | (resetsDaily ? RESETS_DAILY : 0)
        | (dayOrdersExpire ? DAY_ORDERS_EXPIRE : 0);
  }

  /**
   * Returns a message's SendingTime in milliseconds since 1970, unless it is too far off.
   *
   * @param leadMs the {@link #leadMs} of the session's Logon. The lead has only shrunk since.
   */
  long sendingTimeMs(FIXMessage message, long nowNs, long leadMs) throws Refusal {
    long sentMs = Timestamps.epochMs(message, SendingTime);
    long nowMs = TimeUnit.NANOSECONDS.toMillis(nowNs);
    long toleranceMs = TimeUnit.SECONDS.toMillis(toleranceS);
    if (toleranceS > 0 && (sentMs > nowMs + toleranceMs || sentMs < nowMs - leadMs - toleranceMs)) {
      throw new Refusal(
          SendingTime,
          SendingTimeAccuracyProblem,
          "SendingTime must be within "
              + toleranceS
              + " s of "
              + Instant.ofEpochMilli(nowMs - leadMs)
              + ": check your clock, and send UTC");
    }
    return sentMs;
  }
}
