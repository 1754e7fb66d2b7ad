package io.hotpair.transport.channel;

import static io.aeron.logbuffer.FrameDescriptor.FRAME_ALIGNMENT;

import io.aeron.driver.Configuration;
import io.hotpair.transport.TransportException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects and validates the settings of a {@link Topology}. Not thread-safe. */
public final class TopologyBuilder {
  private static final int MAX_PORT = 65_535;
  private static final int MIN_MTU = 512;

  final Topology.Mode mode;
  String interfaceAddress = "127.0.0.1";
  String group = Topology.DEFAULT_GROUP;
  String replicationGroup = "";
  int transferWindow = DriverSettings.RECEIVER_WINDOW_LENGTH;
  int portBase = 20_400;
  int mtuLength = DriverSettings.MTU_LENGTH;
  boolean isSigned;
  int longestOperation = Topology.MAX_PAYLOAD_LENGTH;
  final Map<Integer, String> nodes = new TreeMap<>();
  final Map<Integer, String> observers = new TreeMap<>();
  int ownWatchdog;
  long firstSite;
  private List<InetSocketAddress> watchdogs = List.of();

  TopologyBuilder(Topology.Mode mode) {
    this.mode = mode;
  }

  /**
   * Sets the local interface. The default is 127.0.0.1.
   *
   * @param address the interface's address, or a subnet such as 10.0.0.0/24 that matches only this
   *     interface.
   */
  public TopologyBuilder interfaceAddress(String address) {
    interfaceAddress = address;
    return this;
  }

  /**
   * Sets the multicast group. The default is {@link Topology#DEFAULT_GROUP}.
   *
   * @param address an IPv4 multicast address that ends in an odd number.
   */
  public TopologyBuilder group(String address) {
    group = address;
    return this;
  }

  /**
   * Sets a separate multicast group for records and catch-up. The default is empty, for none.
   *
   * @throws TransportException if the address is not valid for {@link #group}.
   */
  public TopologyBuilder replicationGroup(String address) {
    if (mode == Topology.Mode.MULTICAST && !address.isEmpty()) {
      checkGroup(address);
    }
    replicationGroup = address;
    return this;
  }

  /** Sets how many bytes of a catch-up stream may be in flight: a power of two up to 8 MiB. */
  public TopologyBuilder transferWindow(int bytes) {
    transferWindow = bytes;
    return this;
  }

  /**
   * Sets the first of the cluster's 100 consecutive ports. The default is 20400. Keep the ports
   * below the ephemeral range, or another socket may occasionally take one of them. On Linux that
   * range is net.ipv4.ip_local_port_range, which starts at 32768.
   *
   * @param port a port from 1 to 65444.
   */
  public TopologyBuilder portBase(int port) {
    portBase = port;
    return this;
  }

  /**
   * Sets the maximum length of an outgoing datagram. The default is 1408. The processes of a
   * cluster may use different values.
   *
   * <p>Longer datagrams need fewer system calls under load. However, IP fragments a datagram that
   * exceeds the network's MTU, and losing one fragment loses the whole datagram.
   *
   * @param length the length in bytes, including Aeron's header but not the UDP and IP headers. It
   *     must be a multiple of 32 from 512 to 65504. Use 8192 for Ethernet jumbo frames.
   */
  public TopologyBuilder mtuLength(int length) {
    mtuLength = length;
    return this;
  }

  /**
   * Sets whether datagrams leave room for a signature, which a driver with {@link
   * io.hotpair.transport.driver.MediaDriverContext#keys} needs. The payload shrinks so that a
   * signed datagram still fits the MTU. The default is false.
   */
  public TopologyBuilder signed(boolean value) {
    isSigned = value;
    return this;
  }

  /**
   * Sets the maximum operation length in bytes, which determines the size of the media driver's
   * buffers. The default is {@link Topology#MAX_PAYLOAD_LENGTH}. If the nodes accept longer
   * operations than a client is configured for, they send the client their limit.
   */
  public TopologyBuilder longestOperation(int length) {
    longestOperation = length;
    return this;
  }

  /**
   * Adds a node.
   *
   * @param nodeId an id from 0 to {@link Topology#MAX_NODE_ID}.
   * @param host the node's host name or address, which matters only in unicast mode.
   */
  public TopologyBuilder node(int nodeId, String host) {
    return add(nodes, nodeId, host);
  }

  /**
   * Adds an observer.
   *
   * @param nodeId an id from 0 to {@link Topology#MAX_NODE_ID} that no node uses.
   * @param host the observer's host name or address, which matters only in unicast mode.
   */
  public TopologyBuilder observer(int nodeId, String host) {
    return add(observers, nodeId, host);
  }

  /**
   * Sets the nodes of the first of two sites, with one bit per node id. A node sends to its own
   * site first.
   */
  public TopologyBuilder firstSite(long nodeIds) {
    firstSite = nodeIds;
    return this;
  }

  private TopologyBuilder add(Map<Integer, String> role, int nodeId, String host) {
    if (nodeId < 0 || nodeId > Topology.MAX_NODE_ID) {
      throw new TransportException(
          "node id " + nodeId + " must be 0 to " + Topology.MAX_NODE_ID + "; choose another");
    }
    if (nodes.containsKey(nodeId) || observers.containsKey(nodeId)) {
      throw new TransportException("node " + nodeId + " is given twice; remove one");
    }
    role.put(nodeId, host);
    return this;
  }

  /**
   * Sets the watchdogs' addresses. The default is one watchdog on 127.0.0.1.
   *
   * @param all the unresolved hosts and ports, in takeover order.
   * @param own the index of this process in the list. It matters only if this process is a
   *     watchdog.
   */
  public TopologyBuilder watchdogs(List<InetSocketAddress> all, int own) {
    watchdogs = List.copyOf(all);
    ownWatchdog = own;
    return this;
  }

  List<InetSocketAddress> watchdogs() {
    int port = portBase + Topology.WATCHDOG_ID;
    return watchdogs.isEmpty()
        ? List.of(InetSocketAddress.createUnresolved("127.0.0.1", port))
        : watchdogs;
  }

  /**
   * Validates the settings and builds the topology.
   *
   * @throws TransportException if a setting is invalid. The message names the setting.
   */
  public Topology build() {
    if (nodes.isEmpty()) {
      throw new TransportException("the topology has no nodes; add at least one");
    }
    int lastPort = portBase + Topology.INGRESS_PORT_OFFSET + Topology.MAX_NODE_ID;
    if (portBase < 1 || lastPort > MAX_PORT) {
      throw new TransportException(
          "port base " + portBase + " must be 1 to " + (MAX_PORT - lastPort + portBase));
    }
    int mostMtu = Configuration.MAX_UDP_PAYLOAD_LENGTH;
    if (mtuLength < MIN_MTU || mtuLength > mostMtu || mtuLength % FRAME_ALIGNMENT != 0) {
      throw new TransportException(
          "mtu "
              + mtuLength
              + " must be a multiple of "
              + FRAME_ALIGNMENT
              + " from "
              + MIN_MTU
              + " to "
              + mostMtu);
    }
    if (longestOperation < 1 || longestOperation > Topology.MAX_PAYLOAD_LENGTH) {
      throw new TransportException(
          "longest operation " + longestOperation + " must be 1 to " + Topology.MAX_PAYLOAD_LENGTH);
    }
    if (mode == Topology.Mode.MULTICAST) {
      checkGroup(group);
    }
    return new Topology(this);
  }

  private void checkGroup(String group) {
    if (HostEndpoints.isV6Literal(group) || HostEndpoints.isV6Literal(interfaceAddress)) {
      throw new TransportException(
          "multicast supports only IPv4, but the group is "
              + group
              + " and the interface is "
              + interfaceAddress
              + ". Give IPv4 addresses, or use unicast, which also supports IPv6");
    }
    byte[] address;
    try {
      InetAddress parsed = InetAddress.getByName(group);
      address = parsed.isMulticastAddress() ? parsed.getAddress() : new byte[0];
    } catch (UnknownHostException e) {
      if (!HostEndpoints.isLiteral(group)) {
        throw new TransportException(
            "multicast group "
                + group
                + " cannot be resolved. Give a multicast address, for example 239.192.71.1",
            e);
      }
      address = new byte[0];
    }
    if (address.length == 0 || (address[address.length - 1] & 1) == 0) {
      throw new TransportException(
          "multicast group "
              + group
              + " must be a multicast address that ends in an odd number (Aeron uses the even one"
              + " after it); for example 239.192.71.1");
    }
  }
}
