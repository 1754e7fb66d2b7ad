package io.hotpair.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.TextAssertions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DestinationsTest implements Destinations.Sockets {
  private static final long MS = 1_000_000;

  private final List<String> sent = new ArrayList<>();
  private final List<Throwable> warnings = new ArrayList<>();
  private final Set<Integer> unroutablePorts = new HashSet<>();
  private InetAddress resolved;
  private boolean isFull;
  private int failures;
  private long nowNs;
  private final Destinations destinations =
      new Destinations(
          this,
          (name, parameter, isAgain) -> resolved,
          new PathWarnings(warnings::add, () -> nowNs));

  @Test
  void shouldKeepSendingToTheOthersWhileOneHostIsUnroutable() throws UnknownHostException {
    add(1);
    add(2);
    unroutablePorts.add(1);
    for (; nowNs < 1_000 * MS; nowNs += MS) {
      assertEquals(List.of("127.0.0.2"), send());
    }
    assertEquals(1, warnings.size());
    TextAssertions.assertContains(warnings.get(0).getMessage(), "127.0.0.1 (No route to host)");
    assertTrue(failures < 110, failures + " exceptions");

    unroutablePorts.clear();
    nowNs += Destinations.MAX_PAUSE_NS;
    assertEquals(List.of("127.0.0.1", "127.0.0.2"), send());
  }

  @Test
  void shouldBoundTheWarningsWhileAnInterfaceIsDown() throws UnknownHostException {
    for (int host = 1; host <= 100; host++) {
      add(host);
      unroutablePorts.add(host);
    }
    for (; nowNs < 2 * PathWarnings.INTERVAL_NS; nowNs += 1_000 * MS) {
      send();
    }
    assertEquals(2 * PathWarnings.MAX_PATHS, warnings.size());
  }

  @Test
  void shouldKeepASlowHostFromFillingTheSharedBuffer() throws UnknownHostException {
    add(1);
    add(2);
    isFull = true;
    assertEquals(List.of("127.0.0.1", "separately 0", "127.0.0.2", "separately 1"), send());

    isFull = false;
    assertEquals(List.of("separately 0", "127.0.0.2"), send());

    nowNs += Destinations.SLOW_NS;
    assertEquals(List.of("127.0.0.1", "127.0.0.2"), send());
  }

  @Test
  void shouldReportAFullBufferAsBackPressure() throws UnknownHostException {
    add(1);
    isFull = true;
    assertFalse(destinations.send(ByteBuffer.allocate(32), 0));
  }

  @Test
  void shouldLeaveASilentAddressAsSoonAsItsNameChanges() throws UnknownHostException {
    addNamed();
    assertEquals(List.of("127.0.0.1"), sendAfter(MS), "while the name is unknown");

    resolved = loopback(2);
    assertEquals(List.of("127.0.0.2"), sendAfter(MS));
  }

  @Test
  void shouldFollowANameAlthoughAnotherHostRepliesAtItsOldAddress() throws UnknownHostException {
    addNamed();
    resolved = loopback(2);

    assertEquals(List.of("127.0.0.2", "127.0.0.1"), sendAfter(MS, 1));
    assertEquals(List.of("127.0.0.2", "127.0.0.1"), sendAfter(MS, 1, 2));
    assertEquals(List.of("127.0.0.2"), sendAfter(Destinations.OVERLAP_NS, 1, 2));
  }

  @Test
  void shouldKeepAWorkingPathWhileTheNameServerIsWrong() throws UnknownHostException {
    addNamed();
    resolved = loopback(2);
    sendAfter(MS, 1);
    assertEquals(List.of("127.0.0.2", "127.0.0.1"), sendAfter(Destinations.OVERLAP_NS, 1));

    assertEquals(List.of("127.0.0.2", "127.0.0.1"), sendAfter(5_000 * MS), "the host pauses");
    resolved = loopback(3);
    assertEquals(List.of("127.0.0.3", "127.0.0.1"), sendAfter(MS, 1));

    resolved = loopback(1);
    assertEquals(List.of("127.0.0.1"), sendAfter(MS, 1));
  }

  private void addNamed() throws UnknownHostException {
    destinations.add("node-b.test:4000", new InetSocketAddress(loopback(1), 4000), nowNs);
  }

  private List<String> sendAfter(long ns, int... replyingHosts) throws UnknownHostException {
    nowNs += ns;
    for (int host : replyingHosts) {
      destinations.onStatusMessage(new InetSocketAddress(loopback(host), 4000), nowNs);
    }
    destinations.followNames(nowNs);
    return send();
  }

  private void add(int host) throws UnknownHostException {
    destinations.add(
        "127.0.0." + host + ":" + host, new InetSocketAddress(loopback(host), host), 0);
  }

  private List<String> send() {
    sent.clear();
    assertTrue(destinations.send(ByteBuffer.allocate(32), nowNs));
    return sent;
  }

  @Override
  public int sendSeparately(int index, ByteBuffer datagram, InetSocketAddress to) {
    sent.add("separately " + index);
    return index == 0 ? 0 : datagram.remaining();
  }

  @Override
  public int sendShared(ByteBuffer datagram, InetSocketAddress to) throws IOException {
    if (unroutablePorts.contains(to.getPort())) {
      failures++;
      throw new IOException("No route to host");
    }
    int length = isFull ? 0 : datagram.remaining();
    datagram.position(datagram.position() + length);
    sent.add(to.getAddress().getHostAddress());
    return length;
  }

  private static InetAddress loopback(int host) throws UnknownHostException {
    return InetAddress.getByAddress(new byte[] {127, 0, 0, (byte) host});
  }
}
