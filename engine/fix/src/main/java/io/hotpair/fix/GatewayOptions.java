package io.hotpair.fix;

import java.time.DateTimeException;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Where a gateway listens, and to whom.
 *
 * @param host address to listen on.
 * @param port to listen on.
 * @param compId the gateway's own CompID.
 * @param sessions CompIDs of those that may log on to trade.
 * @param dropCopies CompIDs of those that may log on, and get copies of all executions.
 * @param dayEnd when trading days end, in UTC: on one day no ClOrdID may come twice.
 * @param access what they have to show.
 */
public record GatewayOptions(
    String host,
    int port,
    String compId,
    Set<String> sessions,
    Set<String> dropCopies,
    LocalTime dayEnd,
    GatewayAccess access) {
  /**
   * Options without passwords and TLS.
   *
   * @param host address to listen on.
   * @param port to listen on.
   * @param compId the gateway's own CompID.
   * @param sessions CompIDs of those that may log on to trade.
   * @param dropCopies CompIDs of those that may log on, and get copies of all executions.
   * @param dayEnd when trading days end, in UTC.
   */
  public GatewayOptions(
      String host,
      int port,
      String compId,
      Set<String> sessions,
      Set<String> dropCopies,
      LocalTime dayEnd) {
    this(host, port, compId, sessions, dropCopies, dayEnd, GatewayAccess.OPEN);
  }

  /**
   * Options with trading days that end at midnight UTC.
   *
   * @param host address to listen on.
   * @param port to listen on.
   * @param compId the gateway's own CompID.
   * @param sessions CompIDs of those that may log on to trade.
   * @param dropCopies CompIDs of those that may log on, and get copies of all executions.
   */
  public GatewayOptions(
      String host, int port, String compId, Set<String> sessions, Set<String> dropCopies) {
    this(host, port, compId, sessions, dropCopies, LocalTime.MIDNIGHT);
  }

  /**
   * Those that system properties give.
   *
   * @return {@code fix.host} (127.0.0.1), {@code fix.port} (9880), {@code fix.comp.id} (HOTPAIR),
   *     {@code fix.sessions} and {@code fix.drop.copies}, with commas between, and {@code
   *     fix.day.end} (00:00), and those of {@link GatewayAccess}.
   * @throws IllegalArgumentException if nobody may log on, or a value is malformed.
   */
  public static GatewayOptions ofSystemProperties() {
    GatewayOptions options =
        new GatewayOptions(
            System.getProperty("fix.host", "127.0.0.1"),
            port(System.getProperty("fix.port", "9880")),
            System.getProperty("fix.comp.id", "HOTPAIR"),
            set("fix.sessions"),
            set("fix.drop.copies"),
            time(System.getProperty("fix.day.end", "00:00")),
            GatewayAccess.ofSystemProperties());
    if (options.sessions.isEmpty() && options.dropCopies.isEmpty()) {
      throw new IllegalArgumentException(
          "no counterparty is configured: set -Dfix.sessions to their CompIDs");
    }
    return options;
  }

  private static int port(String value) {
    if (!value.matches("\\d{1,5}")) {
      throw new IllegalArgumentException("fix.port is " + value + ": it must be a port number");
    }
    return Integer.parseInt(value);
  }

  private static LocalTime time(String value) {
    try {
      return LocalTime.parse(value);
    } catch (DateTimeException e) {
      throw new IllegalArgumentException(
          "fix.day.end is " + value + ": it must be a time in UTC, such as 22:00", e);
    }
  }

  private static Set<String> set(String property) {
    return Arrays.stream(System.getProperty(property, "").split(","))
        .map(String::strip)
        .filter(compId -> !compId.isEmpty())
        .collect(Collectors.toUnmodifiableSet());
  }
}
