package io.hotpair.fix;

import java.time.DateTimeException;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRulesException;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A gateway's address and its permitted counterparties.
 *
 * @param host the address to listen on
 * @param port the port to listen on
 * @param compId the gateway's own CompID
 * @param sessions the CompIDs that may log on to trade
 * @param dropCopies the CompIDs that may log on to receive copies of all execution reports
 * @param dayEnd the end of the trading day. A ClOrdID must be unique within a trading day.
 * @param access the authentication and TLS options
 * @param sessionOptions the daily resets, the expiry of orders and the check of SendingTime
 * @param dayEndZone the time zone of {@code dayEnd}
 */
public record GatewayOptions(
    String host,
    int port,
    String compId,
    Set<String> sessions,
    Set<String> dropCopies,
    LocalTime dayEnd,
    GatewayAccess access,
    SessionOptions sessionOptions,
    ZoneId dayEndZone) {
  /** Validates the options. */
  public GatewayOptions {
    for (String daily : sessionOptions.dailyResets()) {
      if (!sessions.contains(daily) && !dropCopies.contains(daily)) {
        throw new IllegalArgumentException(
            "fix.daily.resets names "
                + daily
                + ": add it to fix.sessions or fix.drop.copies, or remove it");
      }
    }
  }

  /**
   * Reads the options from these system properties.
   *
   * <ul>
   *   <li>{@code fix.host}, 127.0.0.1 by default
   *   <li>{@code fix.port}, 9880 by default
   *   <li>{@code fix.comp.id}, HOTPAIR by default
   *   <li>{@code fix.sessions} and {@code fix.drop.copies}, which are comma-separated CompIDs
   *   <li>{@code fix.day.end}, such as {@code 17:00 America/New_York}; required while Day orders
   *       expire
   *   <li>{@code fix.daily.resets}, {@code fix.day.orders.expire} and {@code
   *       fix.sending.time.tolerance.s}; see {@link SessionOptions}
   *   <li>{@code fix.passwords}, {@code fix.keystore} and {@code fix.keystore.password.file}; see
   *       {@link GatewayAccess}
   * </ul>
   *
   * <p>Each probable typo gets a warning on standard error.
   *
   * @throws IllegalArgumentException if no counterparty or no day's end is configured, a value is
   *     malformed, or {@code fix.passwords} is misspelt
   */
  public static GatewayOptions ofSystemProperties() {
    Typos.check(System.getProperties()).forEach(each -> System.err.println("fix gateway: " + each));
    DayEnd dayEnd = dayEnd(System.getProperty("fix.day.end", "00:00"));
    GatewayOptions options =
        new GatewayOptions(
            System.getProperty("fix.host", "127.0.0.1"),
            port(System.getProperty("fix.port", "9880")),
            System.getProperty("fix.comp.id", "HOTPAIR"),
            set("fix.sessions"),
            set("fix.drop.copies"),
            dayEnd.time,
            GatewayAccess.ofSystemProperties(),
            SessionOptions.parse(
                set("fix.daily.resets"),
                System.getProperty("fix.day.orders.expire", "true"),
                System.getProperty(
                    "fix.sending.time.tolerance.s",
                    Integer.toString(SessionOptions.DEFAULT.sendingTimeToleranceS()))),
            dayEnd.zone);
    if (options.sessions.isEmpty() && options.dropCopies.isEmpty()) {
      throw new IllegalArgumentException(
          "no counterparty is configured: set -Dfix.sessions to their CompIDs");
    }
    boolean hasDayOrders = options.sessionOptions.dayOrdersExpire() && !options.sessions.isEmpty();
    if (hasDayOrders && System.getProperty("fix.day.end") == null) {
      throw new IllegalArgumentException(
          "Day orders expire at the trading day's end, which is not configured: set a time at which the market is closed, such as '-Dfix.day.end=17:00 America/New_York'");
    }
    return options;
  }

  private static int port(String value) {
    if (!value.matches("\\d{1,5}")) {
      throw new IllegalArgumentException("fix.port is " + value + ": it must be a port number");
    }
    return Integer.parseInt(value);
  }

  private record DayEnd(LocalTime time, ZoneId zone) {}

  private static DayEnd dayEnd(String value) {
    String[] words = value.strip().split("\\s+", 2);
    try {
      return new DayEnd(
          LocalTime.parse(words[0]), words.length == 1 ? ZoneOffset.UTC : ZoneId.of(words[1]));
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "fix.day.end is "
              + value
              + ": it must be a time in UTC, such as 22:00, or a time and a zone, such as 17:00"
              + " America/New_York"
              + (e instanceof ZoneRulesException ? ". This zone is unknown" : ""),
          e);
    }
  }

  private static Set<String> set(String property) {
    return Arrays.stream(System.getProperty(property, "").split(","))
        .map(String::strip)
        .filter(compId -> !compId.isEmpty())
        .collect(Collectors.toUnmodifiableSet());
  }
}
