package io.hotpair.gateway;

import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Counts what a gateway's connections have done. Used on the gateway's thread. */
final class GatewayCounts {
  private final Map<String, Long> endings = new TreeMap<>();
  private long logins;

  // The totals of the connections that have ended.
  private long operations;
  private long messages;

  GatewayCounts() {
    Stream.of(Ending.Code.values()).forEach(code -> endings.put(code.name(), 0L));
  }

  void onLogin() {
    logins++;
  }

  void onEnding(Ending ending) {
    endings.merge(ending.code().name(), 1L, Long::sum);
  }

  void onRemoved(Connection connection) {
    operations += connection.operations();
    messages += connection.downstream().messages();
  }

  GatewayStatus status(
      Collection<Connection> open, Map<String, UserTarget> users, long unauthenticated) {
    return new GatewayStatus(
        open.stream().map(connection -> client(connection, users)).toList(),
        logins,
        unauthenticated,
        operations + open.stream().mapToLong(Connection::operations).sum(),
        messages + open.stream().mapToLong(each -> each.downstream().messages()).sum(),
        new TreeMap<>(endings));
  }

  private static GatewayStatus.Client client(Connection connection, Map<String, UserTarget> users) {
    String user = connection.accepted().login().user();
    return new GatewayStatus.Client(
        user,
        Objects.toString(users.get(user), "removed"),
        connection.accepted().address(),
        connection.downstream().next(),
        connection.problem());
  }
}
