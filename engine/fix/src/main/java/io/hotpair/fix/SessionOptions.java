package io.hotpair.fix;

import java.util.Set;

/**
 * How a gateway's sessions treat time. A change applies to a session from its next Logon.
 *
 * @param dailyResets the CompIDs whose sequence numbers restart at 1 with the first Logon of each
 *     trading day
 * @param dayOrdersExpire whether Day orders expire at the end of the trading day on which they are
 *     entered
 * @param sendingTimeToleranceS the greatest difference between SendingTime and the cluster's time,
 *     in seconds. 0 accepts any difference.
 */
public record SessionOptions(
    Set<String> dailyResets, boolean dayOrdersExpire, int sendingTimeToleranceS) {
  /**
   * No daily resets, Day orders that expire, and the two minutes that the FIX specification
   * suggests.
   */
  public static final SessionOptions DEFAULT = new SessionOptions(Set.of(), true, 120);

  private static final int MAX_TOLERANCE_S = 86_400;

  /** Validates the options. */
  public SessionOptions {
    dailyResets = Set.copyOf(dailyResets);
    if (sendingTimeToleranceS < 0 || sendingTimeToleranceS > MAX_TOLERANCE_S) {
      throw invalidTolerance(sendingTimeToleranceS);
    }
  }

  static SessionOptions parse(Set<String> dailyResets, String expire, String tolerance) {
    if (!expire.matches("(?i)true|false")) {
      throw new IllegalArgumentException(
          "fix.day.orders.expire is " + expire + ": it must be true or false");
    }
    if (!tolerance.matches("\\d{1,9}")) {
      throw invalidTolerance(tolerance);
    }
    return new SessionOptions(
        dailyResets, Boolean.parseBoolean(expire), Integer.parseInt(tolerance));
  }

  private static IllegalArgumentException invalidTolerance(Object value) {
    return new IllegalArgumentException(
        "fix.sending.time.tolerance.s is "
            + value
            + ": it must be a number of seconds from 0 to "
            + MAX_TOLERANCE_S);
  }

  SessionPolicy policyOf(String compId) {
    return new SessionPolicy(dailyResets.contains(compId), dayOrdersExpire, sendingTimeToleranceS);
  }
}
