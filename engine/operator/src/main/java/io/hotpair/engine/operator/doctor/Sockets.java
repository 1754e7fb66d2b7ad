package io.hotpair.engine.operator.doctor;

import io.hotpair.transport.channel.DriverSettings;
import io.hotpair.transport.socket.Offloads;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.agrona.CloseHelper;

/** A doctor's non-blocking sockets. Only {@link #listen} binds ports that a cluster uses. */
final class Sockets implements AutoCloseable {
  private static final int MAX_BATCH = 256;

  record Received(DoctorMessage message, DatagramChannel socket, InetSocketAddress source) {}

  private final Setup setup;
  private final Selector selector = Selector.open();
  private final List<AutoCloseable> opened = new ArrayList<>();
  private final ByteBuffer buffer = ByteBuffer.allocate(1 << 16);
  private final DatagramChannel doctor;
  private final DatagramChannel sender;
  private final DatagramChannel answers;

  Sockets(Setup setup) throws IOException {
    this.setup = setup;
    try {
      int port = setup.topology().portBase() + Traffic.DOCTOR_PORT_OFFSET;
      doctor = open(new InetSocketAddress(setup.address(), port));
      answers = open(new InetSocketAddress(setup.address(), 0));
      // Aeron also sends from an ephemeral port. Probes from the cluster's ports would make a
      // stateful firewall accept the other direction's probes as replies.
      sender = open(null);
      if (setup.isMulticast()) {
        sender.setOption(StandardSocketOptions.IP_MULTICAST_IF, setup.networkInterface());
      }
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  private DatagramChannel open(InetSocketAddress address) throws IOException {
    boolean isV6 = setup.address() instanceof Inet6Address;
    DatagramChannel socket =
        DatagramChannel.open(isV6 ? StandardProtocolFamily.INET6 : StandardProtocolFamily.INET);
    opened.add(socket);
    boolean isGroup = address != null && address.getAddress().isMulticastAddress();
    socket.setOption(StandardSocketOptions.SO_REUSEADDR, isGroup);
    socket.setOption(StandardSocketOptions.SO_RCVBUF, DriverSettings.SOCKET_BUFFER_LENGTH);
    socket.setOption(StandardSocketOptions.SO_SNDBUF, DriverSettings.SOCKET_BUFFER_LENGTH);
    socket.bind(address).configureBlocking(false).register(selector, SelectionKey.OP_READ);
    if (isGroup) {
      socket.join(address.getAddress(), setup.networkInterface());
    }
    return socket;
  }

  void listen(List<Flow> inbound) throws IOException {
    Set<InetSocketAddress> udp = new HashSet<>();
    Set<InetSocketAddress> tcp = new HashSet<>();
    inbound.forEach(flow -> (flow.isTcp() ? tcp : udp).add(flow.destination()));
    for (InetSocketAddress address : udp) {
      open(address);
    }
    for (InetSocketAddress address : tcp) {
      ServerSocketChannel listener = ServerSocketChannel.open();
      opened.add(listener);
      listener.bind(address); // The kernel completes the handshakes without an accept.
    }
  }

  int answerPort() {
    return answers.socket().getLocalPort();
  }

  void send(Flow flow, ByteBuffer datagram, InetSocketAddress to) throws IOException {
    socketFor(flow).send(datagram, to);
  }

  void sendBurst(Flow flow, ByteBuffer datagrams, int length, InetSocketAddress to)
      throws IOException {
    Offloads.send(socketFor(flow), datagrams, length, to);
  }

  private DatagramChannel socketFor(Flow flow) throws IOException {
    if (flow.group() != null) {
      sender.setOption(StandardSocketOptions.IP_MULTICAST_TTL, flow.ttl());
    }
    return flow.purpose() == Flow.Purpose.DOCTOR ? doctor : sender;
  }

  void poll(long timeoutMs, Consumer<Received> handler) throws IOException {
    selector.select(timeoutMs);
    for (SelectionKey key : selector.selectedKeys()) {
      DatagramChannel socket = (DatagramChannel) key.channel();
      for (int i = 0; i < MAX_BATCH; i++) {
        if (!(socket.receive(buffer.clear()) instanceof InetSocketAddress source)) {
          break;
        }
        DoctorMessage.decode(buffer.array(), buffer.position())
            .ifPresent(message -> handler.accept(new Received(message, socket, source)));
      }
    }
    selector.selectedKeys().clear();
  }

  @Override
  public void close() {
    CloseHelper.quietClose(selector);
    CloseHelper.quietCloseAll(opened);
  }
}
