package io.hotpair.transport;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.message.IngressPublisher;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the transport with processes that crash, pause and restart, and with packet loss. */
class TransportFaultTest {
  private static final int RECORD_LENGTH = 10 * 1024;

  /** Enough records to exceed all flow-control windows plus a whole term. */
  private static final int MANY = 40 * 1024 * 1024 / RECORD_LENGTH;

  /** Longer than a sender waits for a receiver. */
  private static final long PAUSE_NS = 1_500_000_000;

  private final UnsafeBuffer record = new UnsafeBuffer(new byte[RECORD_LENGTH]);

  @ParameterizedTest
  @EnumSource(
      value = Topology.Mode.class,
      names = {"MULTICAST", "UNICAST"})
  @Tag("slow")
  void shouldKeepSendingWhenAReceiverDies(Topology.Mode mode) {
    try (Group group = new Group(mode, 3)) {
      TestNode sender = new TestNode(group, 0);
      TestNode survivor = new TestNode(group, 1);
      TestNode victim = new TestNode(group, 2);
      connect(group, sender, survivor, victim);
      victim.kill();
      sendMany(group, sender, survivor);
    }
  }

  @ParameterizedTest
  @EnumSource(Topology.Mode.class)
  @Tag("slow")
  void shouldKeepSendingWhenAReceiverStopsReading(Topology.Mode mode) {
    try (Group group = new Group(mode, 3)) {
      TestNode sender = new TestNode(group, 0);
      TestNode survivor = new TestNode(group, 1);
      TestNode victim = new TestNode(group, 2);
      connect(group, sender, survivor, victim);
      victim.takesRecords = false;
      sendMany(group, sender, survivor);
      victim.records.clear();
      victim.takesRecords = true;
      group.await("it hears again", () -> offer(sender) && !victim.records.isEmpty());
    }
  }

  @ParameterizedTest
  @EnumSource(Topology.Mode.class)
  void shouldRejoinIngressAtTheCurrentPosition(Topology.Mode mode) {
    try (Group group = new Group(mode, 2)) {
      TestNode hearing = new TestNode(group, 0);
      TestNode joining = new TestNode(group, 1);
      TestClient client = new TestClient(group);
      group.await(
          "both hear", () -> keepAlive(client, 1) && hears(hearing, 1) && hears(joining, 1));
      joining.transport.hearClients(false);
      group.await(
          "only one hears",
          () -> keepAlive(client, 2) && Collections.frequency(hearing.ingress, "alive 2") > 1_000);
      assertFalse(hears(joining, 2));
      // An IPC subscriber joins at the slowest reader's position, so let that reader catch up.
      group.turnFor(20_000_000, () -> {});
      joining.transport.hearClients(true);
      group.await("both hear again", () -> keepAlive(client, 3) && hears(joining, 3));
      assertFalse(hears(joining, 2), "what was sent in between");
    }
  }

  @ParameterizedTest
  @EnumSource(Topology.Mode.class)
  void shouldReceiveNoIngressIfClosedWhileOpening(Topology.Mode mode) {
    try (Group group = new Group(mode, 2)) {
      TestNode hearing = new TestNode(group, 0);
      TestNode deaf = new TestNode(group, 1);
      TestClient client = new TestClient(group);
      deaf.transport.hearClients(false);
      deaf.transport.hearClients(true);
      deaf.transport.hearClients(false);
      group.await(
          "one hears",
          () -> keepAlive(client, 1) && Collections.frequency(hearing.ingress, "alive 1") > 1_000);
      assertFalse(hears(deaf, 1));
    }
  }

  @ParameterizedTest
  @EnumSource(Topology.Mode.class)
  @Tag("slow")
  void shouldMissNothingOfAClientThatStaysWithinItsReach(Topology.Mode mode) {
    try (Group group = new Group(mode, 2)) {
      TestNode fast = new TestNode(group, 0);
      TestNode slow = new TestNode(group, 1);
      TestClient client = new TestClient(group);
      group.await("both hear", () -> keepAlive(client, 1) && hears(fast, 1) && hears(slow, 1));
      slow.takesIngress = false;
      IngressPublisher ingress = client.transport.ingress();
      List<String> sent = new ArrayList<>();
      long start = ingress.position();
      while (ingress.position() - start <= ingress.reach()) {
        int number = sent.size() + 1;
        group.await("room", () -> ingress.offer(1, number, record, 0, 1000) == SendResult.SENT);
        sent.add("offer 1 " + number);
      }
      group.await("the fast one has all", () -> fast.operations.size() == sent.size());
      slow.takesIngress = true;
      group.await("the slow one, too", () -> slow.ingress.contains(sent.get(sent.size() - 1)));
      slow.ingress.removeIf("alive 1"::equals);
      assertEquals(sent, slow.ingress);
    }
  }

  private static boolean keepAlive(TestClient client, long sessionId) {
    client.transport.ingress().keepAlive(sessionId);
    return true;
  }

  private static boolean hears(TestNode node, long sessionId) {
    return node.ingress.contains("alive " + sessionId);
  }

  @ParameterizedTest
  @EnumSource(
      value = Topology.Mode.class,
      names = {"MULTICAST", "UNICAST"})
  @Tag("slow")
  void shouldReconnectToARestartedProcess(Topology.Mode mode) {
    try (Group group = new Group(mode, 3)) {
      TestNode first = new TestNode(group, 0);
      TestNode peer = new TestNode(group, 1);
      TestNode other = new TestNode(group, 2);
      connect(group, first, peer, other);
      for (int restart = 1; restart <= 3; restart++) {
        group.turnFor(150_000_000, () -> {});
        first.kill();
        first = new TestNode(group, 0);
        TestNode again = first;
        int incarnation = restart;
        group.await(
            "it is heard",
            () ->
                again.beat(incarnation)
                    && heard(peer, 0, incarnation)
                    && heard(other, 0, incarnation));
        group.await("it hears", () -> peer.beat(incarnation) && heard(again, 1, incarnation));
        group.await("it has records", () -> offer(peer) && !again.records.isEmpty());
      }
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = Topology.Mode.class,
      names = {"MULTICAST", "UNICAST"})
  @Tag("slow")
  void shouldReconnectAfterAPause(Topology.Mode mode) {
    try (Group group = new Group(mode, 3)) {
      TestNode a = new TestNode(group, 0);
      TestNode b = new TestNode(group, 1);
      TestNode c = new TestNode(group, 2);
      connect(group, a, b, c);
      b.stop();
      group.turnFor(
          PAUSE_NS,
          () -> {
            a.beat(1);
            c.beat(1);
            offer(a);
          });
      b.records.clear();
      b.resume();
      group.await(
          "its old heartbeats are over",
          () -> {
            b.beat(2);
            return heard(a, 1, 2);
          });
      group.await("it hears", () -> a.beat(3) && heard(b, 0, 3));
      group.await("it has records", () -> offer(a) && !b.records.isEmpty());
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = Topology.Mode.class,
      names = {"MULTICAST", "UNICAST"})
  @Tag("slow")
  void shouldRepairLostRecordsInOrder(Topology.Mode mode) {
    long seed = Long.getLong("hotpair.test.seed", 1);
    Random random = new Random(seed);
    try (Group group = new Group(mode, 3)) {
      group.lose((address, buffer, length) -> random.nextInt(100) < 5);
      TestNode sender = new TestNode(group, 0);
      TestNode receiver = new TestNode(group, 1);
      TestNode other = new TestNode(group, 2);
      connect(group, sender, receiver, other);
      for (int i = 1; i <= 2000; i++) {
        record.putInt(0, i);
        group.await("room", () -> sent(sender));
      }
      for (TestNode node : List.of(receiver, other)) {
        group.await("all came, seed " + seed, () -> lastOf(node) == 2000);
        int[] numbers =
            node.records.stream()
                .mapToInt(TransportFaultTest::numberOf)
                .filter(n -> n > 0)
                .toArray();
        for (int i = 0; i < 2000; i++) {
          assertEquals(i + 1, numbers[i], "seed " + seed);
        }
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Topology.Mode.class)
  void shouldOfferARecordAgainThatTheHandlerHadNoRoomFor(Topology.Mode mode) {
    try (Group group = new Group(mode, 2)) {
      TestNode sender = new TestNode(group, 0);
      TestNode receiver = new TestNode(group, 1);
      group.await("b is there", () -> offer(sender) && !receiver.records.isEmpty());
      receiver.takesRecords = false;
      for (int i = 1; i <= 5; i++) {
        record.putInt(0, i);
        group.await("sent", () -> sent(sender));
      }
      for (int i = 0; i < 1000; i++) {
        group.turn();
      }
      assertEquals(0, lastOf(receiver));
      receiver.takesRecords = true;
      group.await("all came", () -> lastOf(receiver) == 5);
      int[] numbers =
          receiver.records.stream()
              .mapToInt(TransportFaultTest::numberOf)
              .filter(n -> n > 0)
              .toArray();
      assertEquals(List.of(1, 2, 3, 4, 5), java.util.Arrays.stream(numbers).boxed().toList());
    }
  }

  @Test
  void shouldReportFullSizeProbesAndTheEarlyFragmentsOfARecord() {
    try (Group group = new Group(Topology.Mode.UNICAST, 2)) {
      TestNode sender = new TestNode(group, 0);
      TestNode receiver = new TestNode(group, 1);
      group.await("a connection", () -> sent(sender));
      sender.transport.records().probe(1, false);
      sender.transport.records().probe(2, true);

      group.await("a probe", () -> !receiver.probes.isEmpty());

      assertEquals(List.of(2L), receiver.probes);
      assertEquals(1, receiver.records.size());
      assertEquals(7 * 1376, receiver.partialBytes);
    }
  }

  private void connect(Group group, TestNode a, TestNode b, TestNode c) {
    group.await("b and c hear a", () -> a.beat(0) && heard(b, 0, 0) && heard(c, 0, 0));
    group.await("a and c hear b", () -> b.beat(0) && heard(a, 1, 0) && heard(c, 1, 0));
    group.await("a and b hear c", () -> c.beat(0) && heard(a, 2, 0) && heard(b, 2, 0));
    group.await(
        "records of a come", () -> offer(a) && !b.records.isEmpty() && !c.records.isEmpty());
  }

  private void sendMany(Group group, TestNode sender, TestNode receiver) {
    for (int i = 1; i <= MANY; i++) {
      record.putInt(0, i);
      group.await("room for record " + i, () -> sent(sender));
      group.turn();
    }
    group.await("all came", () -> lastOf(receiver) == MANY);
    record.putInt(0, 0);
  }

  private boolean sent(TestNode sender) {
    return sender.transport.records().offer(record, 0, RECORD_LENGTH) == SendResult.SENT;
  }

  /**
   * Offers a record and always returns true, so that the call can be part of a polled condition.
   */
  private boolean offer(TestNode sender) {
    record.putInt(0, 0);
    sender.transport.records().offer(record, 0, RECORD_LENGTH);
    return true;
  }

  private static boolean heard(TestNode node, int from, long incarnation) {
    String begin = "heartbeat " + from + " HOT " + incarnation + " ";
    return node.control.stream().anyMatch(text -> text.startsWith(begin));
  }

  private static int lastOf(TestNode node) {
    return node.records.isEmpty() ? 0 : numberOf(node.records.get(node.records.size() - 1));
  }

  private static int numberOf(byte[] record) {
    return new UnsafeBuffer(record).getInt(0);
  }
}
