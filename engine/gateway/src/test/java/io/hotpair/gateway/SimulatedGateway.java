package io.hotpair.gateway;

import io.hotpair.gateway.access.Accepted;
import io.hotpair.gateway.access.RateLimit;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;

/**
 * Runs the real connections on the test's thread, so a gateway that is not polled is frozen. The
 * sockets are real too: on loopback, bytes and closures arrive before the sending call returns.
 */
final class SimulatedGateway implements AutoCloseable {
  private final SimulatedCluster cluster;
  private final ServerSocketChannel server = ServerSocketChannel.open();
  private final Selector selector = Selector.open();
  private final List<Arrival> arrivals = new ArrayList<>();
  private ConnectionQueue connections = new ConnectionQueue(closed -> {}, 0);
  boolean isFrozen;

  private record Arrival(SocketChannel socket, LongConsumer onSession) {}

  SimulatedGateway(SimulatedCluster cluster) throws IOException {
    this.cluster = cluster;
    server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
  }

  /** Connects a client, even while frozen. The listener learns the id of the cluster session. */
  SocketChannel connect(LongConsumer onSession) throws IOException {
    SocketChannel client = SocketChannel.open(server.getLocalAddress());
    SocketChannel accepted = server.accept();
    for (SocketChannel end : List.of(client, accepted)) {
      end.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false);
    }
    arrivals.add(new Arrival(accepted, onSession));
    return client;
  }

  void poll(long nowNs) throws IOException, RefusedException {
    if (isFrozen) {
      return;
    }
    if (!arrivals.isEmpty()) {
      accept(arrivals.remove(0), nowNs);
    }
    connections.poll(nowNs);
    // The next cycle begins here, so a gateway freezes with an outdated view of its sockets.
    selector.selectNow(key -> ((ConnectionQueue.Entry) key.attachment()).onSelected());
  }

  private void accept(Arrival arrival, long nowNs) throws IOException, RefusedException {
    SocketChannel socket = arrival.socket();
    LoginRequest login = new LoginRequestReader(Set.of("ALICE")).read(socket);
    if (login == null) {
      throw new EOFException("a client sends its login at once");
    }
    ConnectionQueue.Entry entry = connections.newEntry();
    ClusterSession.Opener opener =
        (name, gate, listener) -> {
          SimulatedCluster.Link link = cluster.open(name, gate, listener);
          link.wakeUp = entry::wake;
          arrival.onSession().accept(link.id);
          return link;
        };
    Downstream downstream = new Downstream(socket, login.mode().isExclusive());
    Upstream upstream =
        new OrderEntry(
            opener,
            "alice",
            login,
            4,
            new RoundTrips(),
            new QueryRelay(() -> null, downstream, () -> 0),
            downstream);
    SelectionKey key = socket.register(selector, 0);
    Accepted<LoginRequest> accepted = new Accepted<>(socket, socket, login);
    Connection connection =
        new Connection(accepted, key, downstream, upstream, new RateLimit(nowNs), nowNs);
    key.attach(entry);
    connections.add(entry, connection, nowNs);
  }

  /** Ends the process without a word to the cluster, and starts a new one. */
  void kill() throws IOException {
    arrivals.forEach(arrival -> CloseHelper.quietClose(arrival.socket()));
    connections.all().forEach(connection -> CloseHelper.quietClose(connection.accepted().socket()));
    arrivals.clear();
    connections = new ConnectionQueue(closed -> {}, 0);
    selector.selectNow(key -> {}); // completes the closing of registered sockets
    isFrozen = false;
  }

  @Override
  public void close() throws IOException {
    kill();
    CloseHelper.closeAll(selector, server);
  }
}
