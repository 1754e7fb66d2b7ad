package io.hotpair.transport.socket;

import io.aeron.CommonContext;
import io.aeron.driver.media.UdpChannelTransport;
import io.hotpair.transport.channel.LocalAddresses;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.StandardSocketOptions;
import java.nio.channels.DatagramChannel;
import java.util.Optional;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an endpoint's multicast sockets on their interface (N6). The kernel ties a group to the
 * interface's index, which a recreated interface does not keep. Java cannot leave the group on an
 * interface that has gone, so the endpoint needs new sockets.
 */
final class GroupSocket {
  /** Its methods run on the thread that uses the sockets. */
  interface Endpoint {
    /** Closes the sockets, and uses these instead. They are the same object for a receiver. */
    void replace(DatagramChannel receiving, DatagramChannel sending);
  }

  /** An interface, and this host's address on it. */
  record Attachment(int index, InetAddress address) {}

  private final UdpChannelTransport transport;
  private final Endpoint endpoint;
  private final InetSocketAddress group;
  private final @Nullable InetSocketAddress destination;

  /** Where the sockets were opened. */
  private volatile Attachment opened;

  /** Whether that address has since been missing. A returning interface may reuse its index. */
  private volatile boolean wasGone;

  private volatile @Nullable NetworkInterface wanted;

  /**
   * Watches an endpoint that Aeron has opened.
   *
   * @param group the group that the endpoint reads.
   * @param destination the group to which a sender is connected, or null for a receiver.
   */
  GroupSocket(
      UdpChannelTransport transport,
      Endpoint endpoint,
      InetSocketAddress group,
      @Nullable InetSocketAddress destination) {
    this.transport = transport;
    this.endpoint = endpoint;
    this.group = group;
    this.destination = destination;
    opened =
        new Attachment(
            transport.udpChannel().localInterface().getIndex(),
            transport.udpChannel().localData().getAddress());
  }

  InetAddress address() {
    return opened.address();
  }

  /** Returns the interface that the sockets should use now. This is too slow for a duty thread. */
  Optional<NetworkInterface> findInterface() {
    return LocalAddresses.interfaceOf(address())
        .or(() -> addressInSubnet().flatMap(LocalAddresses::interfaceOf));
  }

  private Optional<InetAddress> addressInSubnet() {
    return LocalAddresses.inSubnet(
        transport.udpChannel().channelUri().get(CommonContext.INTERFACE_PARAM_NAME, ""));
  }

  /** Notes the result of {@link #findInterface}, and returns whether {@link #reopen} is due. */
  boolean onFound(Optional<NetworkInterface> found) {
    wasGone |= found.isEmpty();
    wanted = found.filter(device -> wasGone || !isOpenedOn(device)).orElse(null);
    return wanted != null;
  }

  private boolean isOpenedOn(NetworkInterface device) {
    return device.getIndex() == opened.index() && hasAddress(device);
  }

  private boolean hasAddress(NetworkInterface device) {
    return device.inetAddresses().anyMatch(address()::equals);
  }

  /** Returns the new interface, or null if nothing has changed. A failure is tried again later. */
  @Nullable NetworkInterface reopen() {
    NetworkInterface device = wanted;
    wanted = null;
    // The driver's conductor opens and closes an endpoint while no selector has it.
    if (device == null || !transport.receiveDatagramChannel().isRegistered()) {
      return null;
    }
    DatagramChannel receiving = null;
    DatagramChannel sending = null;
    try {
      InetAddress address = hasAddress(device) ? address() : addressInSubnet().orElse(address());
      receiving = open();
      sending = destination == null ? receiving : open();
      configure(receiving, sending, device);
      opened = new Attachment(device.getIndex(), address);
    } catch (IOException | IllegalArgumentException e) {
      CloseHelper.quietCloseAll(receiving, sending); // the interface is not up yet
      return null;
    }
    wasGone = false;
    endpoint.replace(receiving, sending);
    return device;
  }

  private DatagramChannel open() throws IOException {
    return DatagramChannel.open(transport.udpChannel().protocolFamily());
  }

  /** Sets the options that Aeron has set on the first sockets. */
  private void configure(
      DatagramChannel receiving, DatagramChannel sending, NetworkInterface device)
      throws IOException {
    receiving.setOption(StandardSocketOptions.SO_REUSEADDR, true);
    receiving.setOption(StandardSocketOptions.SO_RCVBUF, transport.socketRcvbufLength());
    receiving.bind(new InetSocketAddress(group.getPort())).configureBlocking(false);
    receiving.join(group.getAddress(), device);
    sending.setOption(StandardSocketOptions.SO_SNDBUF, transport.socketSndbufLength());
    sending.setOption(StandardSocketOptions.IP_MULTICAST_IF, device).configureBlocking(false);
    if (transport.multicastTtl() != 0) {
      sending.setOption(StandardSocketOptions.IP_MULTICAST_TTL, transport.multicastTtl());
    }
    if (destination != null) {
      sending.connect(destination);
    }
  }
}
