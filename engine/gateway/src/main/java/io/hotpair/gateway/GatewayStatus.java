package io.hotpair.gateway;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A gateway's state. The counts run from the gateway's start.
 *
 * @param logins the number of authenticated logins
 * @param unauthenticated the number of connections that were closed before they were authenticated
 * @param operations the number of operations that were passed to the cluster
 * @param messages the number of answers and outputs that were passed to clients
 * @param endings for each code, the number of authenticated connections that have ended with it
 */
public record GatewayStatus(
    List<Client> clients,
    long logins,
    long unauthenticated,
    long operations,
    long messages,
    Map<String, Long> endings) {
  /**
   * An authenticated connection.
   *
   * @param target the session, stream or owner
   * @param next the number of the next message, or 0 until the login is accepted
   * @param problem why the cluster does not serve the connection, or null
   */
  public record Client(
      String user, String target, String address, long next, @Nullable String problem) {}
}
