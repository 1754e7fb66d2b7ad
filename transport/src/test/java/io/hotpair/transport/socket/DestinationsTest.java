package io.hotpair.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.TextAssertions;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.net.UnknownHostException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DestinationsTest implements Destinations.Sockets {
  private static final long MS = 1_000_000;

  private final List<String> sent = new ArrayList<>();
  private final List<Throwable> warnings = new ArrayList<>();
  private final Set<Integer> unroutablePorts = new HashSet<>();
  private InetAddress resolved;
  private final List<String> calls = new ArrayList<>();
  private boolean areBurstsRefused;
  private boolean isFull;
  private boolean isPortUnreachable;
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
  void shouldOnlyProbeAnOptionalDestinationWhileItDeclines() throws UnknownHostException {
    add(1);
    var optional = new InetSocketAddress(loopback(2), 2);
    destinations.add("127.0.0.2:2", optional, true, 0);
    assertFalse(destinations.onDemand(new InetSocketAddress(loopback(1), 1), true, nowNs));
    assertTrue(destinations.onDemand(optional, true, nowNs));
    assertEquals(List.of("127.0.0.1"), send());

    nowNs += Destinations.PROBE_NS;
    assertEquals(List.of("127.0.0.1", "127.0.0.2"), send());
    assertEquals(List.of("127.0.0.1"), send());

    assertFalse(destinations.onDemand(optional, false, nowNs));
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

  @Test
  void shouldPadABurstOnlyForTheHostsThatAcceptIt() throws UnknownHostException {
    for (int host = 1; host <= 3; host++) {
      add(host);
    }
    assertFalse(destinations.takeBursts(nowNs), "no receiver has reported");
    report(1, true);
    report(2, false);

    assertTrue(destinations.takeBursts(nowNs));
    assertEquals(List.of("1: 192 padded", "2: 64", "2: 96", "3: 64", "3: 96"), sendBurst());
  }

  @Test
  void shouldSendAGroupNoBurstsWhileAnOlderReceiverReports() throws UnknownHostException {
    destinations.add("239.1.1.1:9", new InetSocketAddress("239.1.1.1", 9), false, 0);
    report(2, false);
    nowNs += IdleSignals.TIMEOUT_NS - 1;
    report(1, true);
    assertFalse(destinations.takeBursts(nowNs));

    nowNs++;
    assertEquals(List.of("9: 192 padded"), sendBurst());
  }

  @Test
  void shouldPadNothingForAnOlderReceiverWhileTheClockIsNegative() throws UnknownHostException {
    nowNs = Long.MIN_VALUE / 4;
    destinations.add("127.0.0.1:1", new InetSocketAddress(loopback(1), 1), false, nowNs);
    report(1, false);

    assertEquals(List.of("1: 64", "1: 96"), sendBurst());
  }

  @Test
  void shouldLoseNothingIfTheKernelRefusesABurst() throws UnknownHostException {
    add(1);
    report(1, true);
    areBurstsRefused = true;

    assertEquals(List.of("1: 64", "1: 96"), sendBurst());
    assertFalse(destinations.takeBursts(nowNs));
    assertEquals(List.of(), warnings);

    areBurstsRefused = false;
    nowNs += Destinations.REFUSAL_NS;
    report(1, true);
    assertEquals(List.of("1: 192 padded"), sendBurst());
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, false", "true, true"})
  void shouldKeepABurstThatTheSocketHasNotTaken(boolean acceptsPadding, boolean isUnreachable)
      throws UnknownHostException {
    add(1);
    report(1, acceptsPadding);
    isFull = !isUnreachable;
    isPortUnreachable = isUnreachable;

    assertFalse(destinations.send(burst(), nowNs));
  }

  private void report(int host, boolean acceptsPadding) throws UnknownHostException {
    destinations.onStatusMessage(
        new InetSocketAddress(loopback(host), host), acceptsPadding, nowNs);
  }

  private static Segments burst() {
    Segments burst = new Segments();
    burst.begin(96);
    burst.add(ByteBuffer.allocate(64));
    burst.add(ByteBuffer.allocate(96));
    return burst;
  }

  private List<String> sendBurst() {
    calls.clear();
    assertTrue(destinations.send(burst(), nowNs));
    return calls;
  }

  private void addNamed() throws UnknownHostException {
    destinations.add("node-b.test:4000", new InetSocketAddress(loopback(1), 4000), false, nowNs);
  }

  private List<String> sendAfter(long ns, int... replyingHosts) throws UnknownHostException {
    nowNs += ns;
    for (int host : replyingHosts) {
      destinations.onStatusMessage(new InetSocketAddress(loopback(host), 4000), true, nowNs);
    }
    destinations.followNames(nowNs);
    return send();
  }

  private void add(int host) throws UnknownHostException {
    destinations.add(
        "127.0.0." + host + ":" + host, new InetSocketAddress(loopback(host), host), false, 0);
  }

  private List<String> send() {
    sent.clear();
    assertTrue(destinations.send(ByteBuffer.allocate(32), nowNs));
    return sent;
  }

  @Override
  public int sendSeparately(
      int index, ByteBuffer datagram, int segmentLength, InetSocketAddress to) {
    sent.add("separately " + index);
    return index == 0 ? 0 : datagram.remaining();
  }

  @Override
  public int sendShared(ByteBuffer datagram, int segmentLength, InetSocketAddress to)
      throws IOException {
    if (isPortUnreachable) {
      throw new PortUnreachableException();
    }
    if (segmentLength > 0 && areBurstsRefused) {
      failures++;
      throw new IOException("Input/output error");
    }
    calls.add(
        to.getPort()
            + ": "
            + datagram.remaining()
            + (datagram.get(datagram.position() + 4) < 0 ? " padded" : ""));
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
