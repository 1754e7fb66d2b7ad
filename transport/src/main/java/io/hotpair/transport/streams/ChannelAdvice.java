package io.hotpair.transport.streams;

import io.aeron.CommonContext;
import io.aeron.driver.media.UdpChannel;
import io.aeron.exceptions.AeronException;
import io.hotpair.transport.channel.LocalAddresses;
import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;

/**
 * Finds out why a channel cannot be opened, by looking at the host. The driver passes on only the
 * system's text, whose language depends on the locale.
 */
final class ChannelAdvice {
  private static final String GENERAL = "check the addresses and ports in the settings";
  private static final String UNICAST =
      "this process uses multicast, but the port's owner does not. If that is your cluster, as with"
          + " 'hotpair dev', set hotpair.channel = unicast here too (-Dhotpair.channel=unicast)";
  private static final String OTHER_PORT =
      "stop the process that uses the port, or choose another hotpair.port.base below the ephemeral"
          + " ports (net.ipv4.ip_local_port_range)";

  private ChannelAdvice() {}

  static String of(String uri, boolean isListening) {
    UdpChannel channel;
    try {
      channel = UdpChannel.parse(uri);
    } catch (AeronException | IllegalArgumentException e) {
      return uri.contains(CommonContext.INTERFACE_PARAM_NAME + "=")
          ? "no network interface has the address: set hotpair.interface to an address of this host"
          : GENERAL;
    }
    InetSocketAddress endpoint = channel.remoteData();
    if (channel.isMulticast()) {
      return ofPort(new InetSocketAddress(endpoint.getPort()), true);
    }
    if (!isListening) {
      return GENERAL;
    }
    return LocalAddresses.isOwn(endpoint.getAddress().getHostAddress())
        ? ofPort(endpoint, false)
        : "the address does not belong to this host: correct the host in the settings";
  }

  /** Returns whether another socket has the port, so that waiting for an interface is futile. */
  static boolean isPortTaken(String uri) {
    return of(uri, true).endsWith(OTHER_PORT);
  }

  private static String ofPort(InetSocketAddress address, boolean isShared) {
    try (DatagramChannel socket = DatagramChannel.open()) {
      socket.setOption(StandardSocketOptions.SO_REUSEADDR, isShared).bind(address);
      return GENERAL;
    } catch (BindException e) {
      // Multicast sockets share their port, so another multicast process cannot be the cause.
      return isShared ? UNICAST + ". Otherwise " + OTHER_PORT : OTHER_PORT;
    } catch (IOException e) {
      return GENERAL;
    }
  }
}
