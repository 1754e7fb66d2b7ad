package io.hotpair.gateway.mold;

import io.hotpair.engine.config.Setting;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Sends the feed's datagrams, and opens its socket again after a failure. */
final class FeedSocket implements AutoCloseable {
  private static final long REOPEN_NS = TimeUnit.SECONDS.toNanos(1);

  private final FeedConfig config;
  private DatagramChannel channel;
  private @Nullable String problem;
  private long openedNs = System.nanoTime();

  FeedSocket(FeedConfig config) {
    this.config = config;
    try {
      channel = open();
    } catch (IOException e) {
      throw config
          .settings()
          .refuse(Setting.FEED_INTERFACE, e.getMessage() + ". Name an interface of this host")
          .retryable();
    }
  }

  /** The socket blocks, so that a full buffer slows the publisher down, and loses nothing. */
  private DatagramChannel open() throws IOException {
    InetAddress to = config.destination().getAddress();
    DatagramChannel next =
        DatagramChannel.open(
            to instanceof Inet4Address
                ? StandardProtocolFamily.INET
                : StandardProtocolFamily.INET6);
    try {
      if (to.isMulticastAddress()) {
        next.setOption(StandardSocketOptions.IP_MULTICAST_IF, findInterface());
        next.setOption(
            StandardSocketOptions.IP_MULTICAST_TTL, config.settings().getInt(Setting.FEED_TTL));
      }
      return next;
    } catch (IOException e) {
      next.close();
      throw e;
    }
  }

  private NetworkInterface findInterface() throws IOException {
    String name = config.settings().get(Setting.FEED_INTERFACE);
    return NetworkInterface.networkInterfaces()
        .filter(device ->
            device.getName().equals(name)
                || device.inetAddresses().anyMatch(it -> it.getHostAddress().equals(name)))
        .findFirst()
        .orElseThrow(() -> new SocketException("no interface has this name or address"));
  }

  void send(ByteBuffer datagram, long nowNs) {
    try {
      // A recreated interface has another index, which only a new socket finds.
      if (problem != null && nowNs - openedNs >= REOPEN_NS) {
        openedNs = nowNs;
        DatagramChannel next = open();
        channel.close();
        channel = next;
      }
      channel.send(datagram, config.destination());
      problem = null;
    } catch (IOException e) {
      if (problem == null) {
        problem =
            "FEED_SEND_FAILED: The feed cannot be sent ("
                + e.getMessage()
                + "). Check hotpair.feed.destination and hotpair.feed.interface.";
      }
    }
  }

  /** Returns why the last datagram was not sent, or null. */
  @Nullable String problem() {
    return problem;
  }

  @Override
  public void close() {
    CloseHelper.quietClose(channel);
  }
}
