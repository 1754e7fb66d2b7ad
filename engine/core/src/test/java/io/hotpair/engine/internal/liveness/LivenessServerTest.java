package io.hotpair.engine.internal.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.hotpair.testing.Await;
import io.hotpair.transport.keys.KeyRing;
import io.hotpair.transport.keys.WireKey;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests both ends of a liveness connection over loopback, driven by one thread. */
class LivenessServerTest {
  private static final long SECOND_NS = 1_000_000_000;
  private static final long CLUSTER = 0x5ED;

  private final List<String> heard = new ArrayList<>();
  private final List<String> missing = new ArrayList<>();
  private final AtomicLong nowNs = new AtomicLong();
  private InetSocketAddress address;
  private LivenessServer watchdog;
  private LivenessClient node;
  private KeyRing keys;

  @BeforeEach
  void start() throws IOException {
    assumeTrue(SocketCalls.areSupported(), "lifelines take 64-bit Linux: not tested here");
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = (InetSocketAddress) free.getLocalSocketAddress();
    }
    node = node(3, 17);
  }

  @AfterEach
  void stop() {
    if (node != null) {
      node.onClose();
    }
    if (watchdog != null) {
      watchdog.close();
    }
  }

  private LivenessClient node(int id, long incarnation) {
    var self = new LivenessClient.Identity(() -> CLUSTER, id, () -> incarnation);
    LivenessClient lifeline = new LivenessClient(address, self, missing::add, nowNs::get, keys);
    lifeline.onStart();
    return lifeline;
  }

  private void listen() throws IOException {
    watchdog =
        LivenessServer.listen(
            address,
            CLUSTER,
            keys,
            (nodeId, incarnation, isHeld) ->
                heard.add(nodeId + "." + incarnation + (isHeld ? " held" : " ended")));
  }

  private void runUntil(BooleanSupplier isReached) {
    Await.BUSY.until(
        () -> "heard: " + heard,
        () -> {
          nowNs.addAndGet(SECOND_NS / 1000);
          node.doWork();
          if (watchdog != null) {
            watchdog.poll(nowNs.get());
          }
          Thread.yield();
        },
        isReached::getAsBoolean);
  }

  @Test
  void shouldReportOpenedAndClosedConnections() throws IOException {
    listen();
    runUntil(() -> heard.equals(List.of("3.17 held")));
    node.onClose();
    runUntil(() -> heard.contains("3.17 ended"));
  }

  @Test
  void shouldReconnectOnceTheWatchdogIsBack() throws IOException {
    listen();
    runUntil(() -> heard.equals(List.of("3.17 held")));
    watchdog.close();
    watchdog = null;
    heard.clear();
    long atNs = nowNs.get();
    runUntil(() -> nowNs.get() > atNs + 3 * SECOND_NS);
    listen();
    runUntil(() -> heard.equals(List.of("3.17 held")));
  }

  @Test
  void shouldReportAMissingConnectionOnce() {
    runUntil(() -> !missing.isEmpty());
    long atNs = nowNs.get();
    runUntil(() -> nowNs.get() > atNs + 5 * SECOND_NS);
    assertEquals(
        List.of("the watchdog does not accept connections on TCP localhost:" + address.getPort()),
        missing);
  }

  @Test
  @Tag("slow")
  void shouldAcceptNodesDespiteInvalidConnections() throws IOException {
    listen();
    List<Socket> strangers = new ArrayList<>();
    for (int i = 0; i < 200; i++) {
      Socket stranger = new Socket(address.getAddress(), address.getPort());
      strangers.add(stranger);
      if (i % 2 == 0) {
        stranger.getOutputStream().write(new byte[1 + i]);
      }
      long atNs = nowNs.get();
      runUntil(() -> nowNs.get() > atNs + SECOND_NS / 50);
    }
    LivenessClient late = node(4, 1);
    runUntil(() -> late.doWork() >= 0 && heard.contains("4.1 held"));
    late.onClose();
    for (Socket stranger : strangers) {
      stranger.close();
    }
    assertTrue(
        heard.stream().allMatch(h -> h.startsWith("3.17") || h.startsWith("4.1")), heard::toString);
  }

  @Test
  void shouldNotTakeTheEndOfAFormerConnectionForTheNodes() throws IOException {
    listen();
    try (Socket former = new Socket(address.getAddress(), address.getPort())) {
      former.getOutputStream().write(hello(CLUSTER, 3, 17));
      runUntil(() -> heard.size() == 2);
    }
    long atNs = nowNs.get();
    runUntil(() -> nowNs.get() > atNs + SECOND_NS);
    assertEquals(List.of("3.17 held", "3.17 held"), heard);
  }

  @Test
  void shouldIgnoreANodeOfAnotherCluster() throws IOException {
    listen();
    try (Socket other = new Socket(address.getAddress(), address.getPort())) {
      other.getOutputStream().write(hello(CLUSTER + 1, 3, 99));
      assertEquals(-1, readWhilePolling(other));
    }
    runUntil(() -> heard.contains("3.17 held"));
    assertEquals(List.of("3.17 held"), heard);
  }

  @Test
  void shouldAcceptOnlyNodesWithTheKey() throws IOException {
    keys = new KeyRing(List.of(new WireKey("", new byte[WireKey.LENGTH])));
    node = node(3, 17);
    listen();
    runUntil(() -> heard.equals(List.of("3.17 held")));
    ByteBuffer recorded = signed(new byte[Hello.NONCE_LENGTH]);
    for (byte[] said : List.of(hello(CLUSTER, 3, 17), recorded.array())) {
      try (Socket stranger = new Socket(address.getAddress(), address.getPort())) {
        stranger.getOutputStream().write(said);
        long atNs = nowNs.get();
        runUntil(() -> nowNs.get() > atNs + SECOND_NS);
      }
    }
    try (Socket same = new Socket(address.getAddress(), address.getPort())) {
      byte[] number = new byte[Hello.NONCE_LENGTH];
      for (int i = 0; i < number.length; i++) {
        number[i] = (byte) readWhilePolling(same);
      }
      same.getOutputStream().write(signed(number).array());
      runUntil(() -> heard.size() > 1);
    }
    assertEquals(List.of("3.17 held", "3.17 held"), heard);
  }

  private ByteBuffer signed(byte[] number) {
    ByteBuffer hello = ByteBuffer.allocate(Hello.SIGNED_LENGTH);
    Hello.write(hello, CLUSTER, 3, 17);
    WireKey key = keys.signing();
    Hello.sign(hello, ByteBuffer.wrap(number), key.id(), key.newMac());
    return hello;
  }

  private int readWhilePolling(Socket socket) throws IOException {
    socket.setSoTimeout(1);
    while (true) {
      nowNs.addAndGet(SECOND_NS / 100);
      watchdog.poll(nowNs.get());
      try {
        return socket.getInputStream().read();
      } catch (SocketTimeoutException e) {
        // It has not polled yet.
      }
    }
  }

  @Test
  void shouldNotTreatABrokenConnectionAsAProcessExit() throws IOException {
    listen();
    try (Socket broken = new Socket(address.getAddress(), address.getPort())) {
      broken.getOutputStream().write(hello(CLUSTER, 5, 1));
      runUntil(() -> heard.contains("5.1 held"));
      broken.setSoLinger(true, 0); // Closing now resets the connection, as a rebooted host does.
    }
    long atNs = nowNs.get();
    runUntil(() -> nowNs.get() > atNs + SECOND_NS);
    assertFalse(heard.contains("5.1 ended"), heard::toString);
  }

  /** A host that loses power sends nothing, so both ends need keepalive probes. */
  @Test
  void shouldUseAShortKeepAlive() throws IOException {
    listen();
    runUntil(() -> heard.contains("3.17 held"));
    for (String end : List.of(TcpTable.from(address.getPort()), TcpTable.to(address.getPort()))) {
      double askedInS = TcpTable.keepAliveInSeconds(end);
      assertTrue(askedInS <= KeepAlive.IDLE_S, "asked in " + askedInS + " s: " + end);
    }
  }

  private static byte[] hello(long clusterId, int nodeId, long incarnation) {
    ByteBuffer hello = ByteBuffer.allocate(Hello.LENGTH);
    Hello.write(hello, clusterId, nodeId, incarnation);
    return hello.array();
  }
}
