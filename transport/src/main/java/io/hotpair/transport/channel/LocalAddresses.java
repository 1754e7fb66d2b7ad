package io.hotpair.transport.channel;

import io.hotpair.transport.TransportException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Asks the kernel about this host's addresses. It sends nothing, but may wait for a name server.
 */
@NullMarked
public final class LocalAddresses {
  private static final String LOOPBACK = "127.0.0.1";

  private LocalAddresses() {}

  /**
   * Returns whether a process on this host can listen at a name now. A launch uses the JVM's cache,
   * so that all of its sockets get one address. The cache is asked last, because it would keep a
   * wrong answer for up to 30 s.
   */
  public static boolean isOwn(String host) {
    try {
      return Stream.of(UncachedHostLookup.addressesOf(host)).anyMatch(LocalAddresses::canBind)
          && Stream.of(InetAddress.getAllByName(host)).anyMatch(LocalAddresses::canBind);
    } catch (UnknownHostException e) {
      return false;
    }
  }

  private static boolean canBind(InetAddress address) {
    try (DatagramChannel socket = DatagramChannel.open()) {
      socket.bind(new InetSocketAddress(address, 0));
      return true;
    } catch (IOException | UnsupportedAddressTypeException e) {
      return false;
    }
  }

  static boolean hasV6() {
    try (DatagramChannel socket = DatagramChannel.open(StandardProtocolFamily.INET6)) {
      return socket.isOpen();
    } catch (IOException | UnsupportedOperationException e) {
      return false;
    }
  }

  /**
   * Returns the address at which a client asks for its answers. With unicast, the default of
   * 127.0.0.1 gives way to the source address of the route to the nodes. A client on a node's host
   * would otherwise work until that node fails.
   *
   * @throws TransportException if that address is needed, but no node has a route yet.
   */
  public static String forAnswers(Topology topology, String configured) {
    if (topology.mode() != Topology.Mode.UNICAST || !configured.equals(LOOPBACK)) {
      return configured;
    }
    List<InetAddress> sources =
        Stream.concat(topology.nodeIds().stream(), topology.observerIds().stream())
            .flatMap(id -> sourceOfRoute(topology.host(id), topology.ingressPort(id)).stream())
            .toList();
    if (sources.isEmpty()) {
      throw new TransportException(
          "no host in hotpair.nodes has an address and a route, so this client cannot choose its"
              + " address for answers. Correct hotpair.nodes, or set hotpair.interface to start"
              + " before the nodes");
    }
    return sources.stream()
        .filter(source -> !source.isLoopbackAddress())
        .map(InetAddress::getHostAddress)
        .findFirst()
        .orElse(configured);
  }

  private static Optional<InetAddress> sourceOfRoute(String host, int port) {
    try (DatagramChannel socket = DatagramChannel.open()) {
      socket.connect(new InetSocketAddress(UncachedHostLookup.addressesOf(host)[0], port));
      return Optional.of(((InetSocketAddress) socket.getLocalAddress()).getAddress());
    } catch (IOException | UnsupportedAddressTypeException e) {
      return Optional.empty();
    }
  }
}
