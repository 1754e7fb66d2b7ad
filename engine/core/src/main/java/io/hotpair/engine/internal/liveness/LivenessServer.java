package io.hotpair.engine.internal.liveness;

import io.hotpair.transport.keys.KeyRing;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.agrona.CloseHelper;

/** The watchdog's end of all nodes' liveness connections. Never blocks. Not thread-safe. */
public final class LivenessServer implements AutoCloseable {
  /**
   * The polling interval, which bounds the delay in detecting a closed connection. Each poll costs
   * one system call per node.
   */
  private static final long POLL_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(200);

  /** The interval at which new connections are accepted. */
  static final long ACCEPT_NS = TimeUnit.MILLISECONDS.toNanos(10);

  /**
   * The maximum number of open connections. It is far above the number of nodes, so that idle
   * connections from other programs cannot lock nodes out.
   */
  private static final int MAX_CONNECTIONS = 128;

  private final ServerSocketChannel listener;
  private final long clusterId;
  private final LivenessHandler handler;

  /** The keys, or null if none are configured. */
  private final KeyRing keys;

  private final List<Connection> connections = new ArrayList<>();
  private boolean isAnyReadable;
  private long polledAtNs;
  private long acceptedAtNs;

  private LivenessServer(
      ServerSocketChannel listener, long clusterId, KeyRing keys, LivenessHandler handler) {
    this.keys = keys;
    this.listener = listener;
    this.clusterId = clusterId;
    this.handler = handler;
  }

  /**
   * Starts listening.
   *
   * @param keys the keys, or null if the nodes do not sign their messages
   * @throws IOException if the address cannot be bound
   */
  public static LivenessServer listen(
      InetSocketAddress address, long clusterId, KeyRing keys, LivenessHandler handler)
      throws IOException {
    ServerSocketChannel listener = ServerSocketChannel.open();
    try {
      listener.configureBlocking(false);
      listener.bind(address);
      return new LivenessServer(listener, clusterId, keys, handler);
    } catch (IOException | RuntimeException e) {
      CloseHelper.quietClose(listener);
      throw e;
    }
  }

  SocketAddress address() throws IOException {
    return listener.getLocalAddress();
  }

  /** Notes that a selector has reported one of the connections. */
  public void onReadable() {
    isAnyReadable = true;
  }

  /** Returns whether a poll could find anything, provided that a selector has the connections. */
  public boolean hasNews(long nowNs) {
    return isAnyReadable || nowNs - acceptedAtNs >= ACCEPT_NS;
  }

  /** Checks for new and closed connections, if the polling interval has passed. */
  public void poll(long nowNs) {
    if (nowNs - polledAtNs < POLL_INTERVAL_NS) {
      return;
    }
    polledAtNs = nowNs;
    isAnyReadable = false;
    if (nowNs - acceptedAtNs >= ACCEPT_NS) {
      acceptedAtNs = nowNs;
      accept();
    }
    for (int i = connections.size() - 1; i >= 0; i--) {
      look(i);
    }
  }

  private void accept() {
    SocketChannel channel = null;
    try {
      channel = listener.accept();
      if (channel == null) {
        return;
      }
      if (connections.size() == MAX_CONNECTIONS) {
        evictOne();
      }
      channel.configureBlocking(false);
      keepAlive(channel);
      connections.add(new Connection(channel));
      handler.onConnection(channel);
    } catch (IOException e) {
      // The peer has disconnected, or this process is out of file descriptors. The timeout still
      // detects failures.
      CloseHelper.quietClose(channel);
    }
  }

  /**
   * Closes the oldest unidentified connection, so that unknown peers cannot displace a node's
   * connection.
   */
  private void evictOne() {
    int leaving = 0;
    for (int i = connections.size() - 1; i >= 0; i--) {
      if (!connections.get(i).isKnown) {
        leaving = i;
      }
    }
    connections.remove(leaving).close();
  }

  private static void keepAlive(SocketChannel channel) throws IOException {
    channel.setOption(StandardSocketOptions.SO_KEEPALIVE, true);
    if (channel.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
      channel.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KeepAlive.IDLE_S);
      channel.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, KeepAlive.INTERVAL_S);
      channel.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, KeepAlive.COUNT);
    }
  }

  private void look(int index) {
    Connection connection = connections.get(index);
    boolean wasKnown = connection.isKnown;
    boolean isThere = connection.look();
    if (!isThere) {
      connections.remove(index);
      connection.close();
    }
    if (connection.isLost) {
      // The host or the link failed, which proves nothing about the process. Leave it to the
      // timeout.
      return;
    }
    if (connection.isKnown && (!wasKnown || !isThere) && isNewest(connection, index)) {
      handler.onLifeline(connection.nodeId(), Hello.incarnation(connection.received), isThere);
    }
  }

  /**
   * Returns whether the connection is its node's newest connection. The watchdog may accept a
   * node's new connection before it notices that the previous connection has closed.
   */
  private boolean isNewest(Connection connection, int index) {
    for (int i = index; i < connections.size(); i++) {
      Connection other = connections.get(i);
      if (other != connection && other.isKnown && other.nodeId() == connection.nodeId()) {
        return false;
      }
    }
    return true;
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(connections);
    connections.clear();
    CloseHelper.quietClose(listener);
  }

  /** An accepted connection. Its peer is known once it has sent a valid {@link Hello}. */
  private final class Connection implements AutoCloseable {
    private final SocketChannel channel;
    private final ByteBuffer received;
    private final ByteBuffer number = ByteBuffer.allocate(Hello.NONCE_LENGTH);
    private final int length;
    private boolean isKnown;

    /** Whether the connection broke, as opposed to being closed by the peer's operating system. */
    private boolean isLost;

    /**
     * Wraps an accepted connection. If signing keys are configured, also sends the nonce that the
     * node must sign.
     */
    Connection(SocketChannel channel) throws IOException {
      this.channel = channel;
      length = keys == null ? Hello.LENGTH : Hello.SIGNED_LENGTH;
      received = ByteBuffer.allocateDirect(length + 1);
      if (keys != null) {
        new SecureRandom().nextBytes(number.array());
        channel.write(number.duplicate());
      }
    }

    /**
     * Reads any available bytes. Returns false if the connection has ended or the peer has sent
     * invalid data.
     */
    boolean look() {
      try {
        boolean isThere = channel.read(received) >= 0;
        boolean isSilent = received.position() < length;
        isKnown =
            received.position() == length
                && (isKnown
                    || (Hello.isSound(received, clusterId)
                        && (keys == null || Hello.isSigned(received, number, keys))));
        return isThere && (isSilent || isKnown);
      } catch (IOException e) {
        isLost = true;
        return false;
      }
    }

    int nodeId() {
      return Hello.nodeId(received);
    }

    @Override
    public void close() {
      CloseHelper.quietClose(channel);
    }
  }
}
