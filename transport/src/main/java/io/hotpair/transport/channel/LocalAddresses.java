package io.hotpair.transport.channel;

import io.aeron.driver.media.NetworkUtil;
import io.hotpair.transport.TransportException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.UnknownHostException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Asks the kernel about this host's addresses. It sends nothing, but may wait for a name server.
 */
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
   * would otherwise work until that node fails. A subnet stands for this host's address in it.
   *
   * @throws TransportException if the host has no such address, or no node has a route yet.
   */
  public static String forAnswers(Topology topology, String configured) {
    if (isSubnet(configured)) {
      return inSubnet(configured)
          .map(InetAddress::getHostAddress)
          .orElseThrow(() ->
              new TransportException(
                  "this host has no address in "
                      + configured
                      + ". Set hotpair.interface to one of its addresses or subnets"));
    }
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

  private static boolean isSubnet(String text) {
    return text.matches("[^/]+/[0-9]{1,3}");
  }

  /** Returns this host's address in a subnet such as 10.0.0.0/24. Other text has no result. */
  public static Optional<InetAddress> inSubnet(String subnet) {
    if (!isSubnet(subnet)) {
      return Optional.empty();
    }
    int slash = subnet.indexOf('/');
    int prefixLength = Integer.parseInt(subnet.substring(slash + 1));
    try {
      InetAddress network = InetAddress.getByName(subnet.substring(0, slash));
      for (NetworkInterface device : NetworkUtil.filterBySubnet(network, prefixLength)) {
        if (device.isUp()) { // as in Aeron's choice for multicast
          return device
              .inetAddresses()
              .filter(own ->
                  NetworkUtil.isMatchWithPrefix(
                      own.getAddress(), network.getAddress(), prefixLength))
              .findFirst();
        }
      }
      return Optional.empty();
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the interface that has an address now, even if it is down. */
  public static Optional<NetworkInterface> interfaceOf(InetAddress address) {
    try {
      return Optional.ofNullable(NetworkInterface.getByInetAddress(address));
    } catch (SocketException e) {
      return Optional.empty(); // an interface has vanished during the search
    }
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
