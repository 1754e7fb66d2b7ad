package io.hotpair.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.keys.DatagramSealTest;
import io.hotpair.transport.keys.WireKey;
import io.hotpair.transport.message.IngressPublisher;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.streams.AnswerPublisher;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.MulticastSocket;
import java.net.NetworkInterface;
import java.net.SocketTimeoutException;
import java.net.StandardSocketOptions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests processes with matching, missing and wrong keys over real sockets. */
@Tag("slow")
class KeysTest {
  private static final WireKey OLD = DatagramSealTest.key(1);
  private static final WireKey NEW = DatagramSealTest.key(2);
  private static final WireKey FOREIGN = DatagramSealTest.key(3);
  private static final WireKey LOST = DatagramSealTest.key(4);
  private static final int SEVERAL_FRAGMENTS = 50_000;

  private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[SEVERAL_FRAGMENTS]);

  @ParameterizedTest
  @EnumSource(
      value = Topology.Mode.class,
      names = {"MULTICAST", "UNICAST"})
  void shouldCarryEverythingBetweenProcessesWithTheKey(Topology.Mode mode) {
    try (Group group = new Group(mode, 2)) {
      group.useKeys(() -> List.of(OLD));
      TestNode a = new TestNode(group, 0);
      TestNode b = new TestNode(group, 1);
      TestClient client = new TestClient(group);
      group.await("b hears a", () -> a.beat(5) && hears(b, 5));
      group.await("a hears b", () -> b.beat(6) && hears(a, 6));
      for (int i = 0; i < 200; i++) {
        group.await("room", () -> sendRecord(a, SEVERAL_FRAGMENTS));
      }
      group.await("records of several terms", () -> b.records.size() == 200);
      IngressPublisher ingress = client.transport.ingress();
      group.await("an operation", () -> ingress.offer(3, 1, buffer, 0, 4000) == SendResult.SENT);
      group.await("it came", () -> a.operations.size() + b.operations.size() == 2);
      AnswerPublisher answers =
          a.transport.openAnswers(
              client.transport.responseChannel(), client.transport.responseStreamId());
      group.await(
          "an answer",
          () -> answers.publish(AnswerStatus.OK, 3, 1, 5, buffer, 0, 4000) == SendResult.SENT);
      group.await("the client has it", () -> client.answers.size() == 1);
      assertEquals(0, group.rejections.total(), group.rejections::toString);
      assertEquals(List.of(), group.errors);
    }
  }

  @Test
  void shouldRejectMissingAndWrongKeysAndReportEachOnceOnBothSides() {
    try (Group group = new Group(Topology.Mode.MULTICAST, 3)) {
      group.useKeys(() -> List.of(NEW, OLD));
      TestNode own = new TestNode(group, 0);
      group.useKeys(null);
      TestNode keyless = new TestNode(group, 1);
      TestClient keylessClient = new TestClient(group);
      group.useKeys(() -> List.of(FOREIGN));
      TestNode foreign = new TestNode(group, 2);
      group.useKeys(() -> List.of(LOST));
      TestClient lostClient = new TestClient(group);
      List<TestClient> clients = List.of(keylessClient, lostClient);
      List<String> expected =
          List.of(
              "node-0 sends without a key",
              "node-0 signs with key " + FOREIGN + ", which is not accepted",
              "node-0 signs with key " + LOST + ", which is not accepted",
              "node-1 signs with key " + NEW + ", but this process has no key",
              "node-1 signs with key " + FOREIGN + ", but this process has no key",
              "node-2 sends without a key",
              "node-2 signs with key " + NEW + ", which is not accepted",
              "client signs with key " + NEW + ", but this process has no key",
              "client signs with key " + NEW + ", which is not accepted");

      group.await(
          "all are named",
          () -> {
            List.of(own, keyless, foreign).forEach(node -> node.beat(7));
            clients.forEach(client -> client.transport.ingress().offer(3, 1, buffer, 0, 1));
            return expected.stream().allMatch(text -> isTold(group, text));
          });
      group.turnFor(TimeUnit.MILLISECONDS.toNanos(300), () -> keyless.beat(8));

      for (TestNode node : List.of(own, keyless, foreign)) {
        assertTrue(node.control.isEmpty(), node.control::toString);
      }
      assertTrue(own.ingress.isEmpty(), own.ingress::toString);
      assertEquals(
          group.errors.stream().distinct().count(), group.errors.size(), "once: " + group.errors);
      assertEquals(0, group.rejections.total(), group.rejections::toString);
    }
  }

  @Test
  @Tag("slow")
  void shouldChangeKeysWithoutLosingAnything() {
    List<List<WireKey>> keys = new ArrayList<>(List.of(List.of(OLD), List.of(OLD)));
    try (Group group = new Group(Topology.Mode.MULTICAST, 2)) {
      group.useKeys(() -> keys.get(0));
      TestNode a = new TestNode(group, 0);
      group.useKeys(() -> keys.get(1));
      TestNode b = new TestNode(group, 1);
      int sent = 0;
      for (List<WireKey> step : List.of(List.of(OLD, NEW), List.of(NEW, OLD), List.of(NEW))) {
        for (int i = 0; i < 2; i++) {
          TestNode node = i == 0 ? a : b;
          keys.set(i, step);
          group.await(
              "the keys are in force", () -> node.driver.keys().keys().equals(step) && pass(a, b));
          group.await("b hears", () -> sendRecord(a, 100));
          sent++;
          int all = sent;
          group.await("b has it", () -> b.records.size() == all);
        }
      }
      group.await("each change is reported", () -> group.errors.size() >= 6);
      assertEquals(6, group.errors.size(), group.errors::toString);
      assertTrue(
          group.errors.stream().allMatch(error -> error.contains("keys have changed: signs with")));
    }
  }

  private static boolean pass(TestNode a, TestNode b) {
    return a.beat(1) | b.beat(2);
  }

  /** The replay succeeds without keys, which proves that the recording is faithful. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  @Tag("slow")
  void shouldRejectReplayedDatagrams(boolean hasKeys) throws IOException {
    try (Group group = new Group(Topology.Mode.MULTICAST, 2);
        Recorder recorder = new Recorder(group.topology)) {
      if (hasKeys) {
        group.useKeys(() -> List.of(OLD));
      }
      TestNode a = new TestNode(group, 0);
      TestNode b = new TestNode(group, 1);
      group.await("b hears a", () -> a.beat(5) && hears(b, 5));
      group.await("it is recorded", () -> recorder.record() && recorder.hasData());
      a.kill();
      b.kill();

      TestNode later = new TestNode(group, 1);
      long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(hasKeys ? 2 : 10);
      while (System.nanoTime() - endNs < 0 && !hears(later, 5)) {
        recorder.play();
        group.turnFor(TimeUnit.MILLISECONDS.toNanos(20), () -> {});
      }
      assertEquals(!hasKeys, hears(later, 5));
      assertEquals(List.of(), group.errors);
    }
  }

  private boolean sendRecord(TestNode from, int length) {
    return from.transport.records().offer(buffer, 0, length) == SendResult.SENT;
  }

  private static boolean hears(TestNode node, long incarnation) {
    return node.control.stream()
        .anyMatch(text -> text.matches("heartbeat . HOT " + incarnation + " .*"));
  }

  private static boolean isTold(Group group, String whoAndWhat) {
    int blank = whoAndWhat.indexOf(' ');
    return group.errors.stream()
        .anyMatch(error ->
            error.startsWith(whoAndWhat.substring(0, blank))
                && error.contains(whoAndWhat.substring(blank)));
  }

  /** An eavesdropper that records and replays the datagrams of node 0. */
  private static final class Recorder implements AutoCloseable {
    private final List<byte[]> datagrams = new ArrayList<>();
    private final InetSocketAddress feed;
    private final MulticastSocket socket;

    Recorder(Topology topology) throws IOException {
      feed = new InetSocketAddress(topology.group(), topology.feedPort(0));
      socket = new MulticastSocket(feed.getPort());
      NetworkInterface loopback =
          NetworkInterface.getByInetAddress(InetAddress.getLoopbackAddress());
      socket.joinGroup(feed, loopback);
      socket.setOption(StandardSocketOptions.IP_MULTICAST_IF, loopback);
      socket.setSoTimeout(1);
    }

    boolean record() {
      try {
        while (true) {
          DatagramPacket packet = new DatagramPacket(new byte[2000], 2000);
          socket.receive(packet);
          datagrams.add(Arrays.copyOf(packet.getData(), packet.getLength()));
        }
      } catch (SocketTimeoutException e) {
        return true;
      } catch (IOException e) {
        throw new IllegalStateException(e);
      }
    }

    /** Returns whether the recording contains more than Aeron's control frames. */
    boolean hasData() {
      return datagrams.stream().anyMatch(datagram -> datagram.length > 100);
    }

    void play() throws IOException {
      for (byte[] datagram : datagrams) {
        socket.send(new DatagramPacket(datagram, datagram.length, feed));
      }
    }

    @Override
    public void close() {
      socket.close();
    }
  }
}
