package io.hotpair.gateway;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.service.ReplicatedService;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OrderEntryTest extends GatewayFixture {
  @Test
  void shouldApplyEachOperationOnceAcrossGatewaysAndAFailover() throws IOException {
    start(Map.of());
    NassauClient first = gateway.open("alice", 1);
    count(first, 1, 3);
    pair.kill(pair.primary());
    count(first, 4, 5);

    try (RunningGateway other = new RunningGateway(pair.settings())) {
      NassauClient second = other.logIn("ALICE", first.token(), 4);
      second.add(4, 1);
      second.add(5, 1);
      second.add(6, 1);
      second.expect("accepted 4", "K 4", "K 5", "K 6");
      assertEquals(1, other.status().operations());
    }
    first.expect("closed");
    first.close();
    gateway.awaitLogged("FENCED");
  }

  @Test
  void shouldNotLetAnOldInstanceTakeTheSessionBack() throws IOException {
    start(Map.of());
    NassauClient old = gateway.open("alice", 1);
    count(old, 1, 2);
    NassauClient successor = gateway.logIn("alice", "", 0);
    successor.expect("accepted 3");

    gateway.logIn("alice", old.token(), 3).expect("rejected S", "closed");
    count(successor, 3, 3);
  }

  @Test
  void shouldEndAConnectionThatReusesANumberAlsoAfterAFailover() throws IOException {
    start(Map.of());
    NassauClient other = gateway.open("alice", 1);
    count(other, 1, 2);
    pair.kill(pair.primary());

    NassauClient client = gateway.logIn("alice", other.token(), 0);
    client.expect("accepted 3");
    client.add(1, 1);
    client.add(2, 888);
    client.add(3, 1);
    client.expect("end");
    client.close();
    gateway.awaitLogged("NUMBER_REUSED: Operation 2 was NOT applied");

    client = gateway.logIn("alice", other.token(), 3);
    client.expect("accepted 3");
    count(client, 3, 3);
    client.add(3, 888);
    client.expect("end");
  }

  @Test
  void shouldNotEvictATraderForALoginThatIsRejected() throws IOException {
    start(Map.of());
    NassauClient trader = gateway.open("alice", 1);
    count(trader, 1, 1);
    gateway.logIn("alice", trader.token(), 3).expect("rejected S");
    gateway.logIn("alice", "", 3).expect("rejected S");
    count(trader, 2, 2);
  }

  @Test
  void shouldTellADeadLoginWithManyOrdersFromAClientThatOnlyStopsSending() throws IOException {
    start(Map.of());
    NassauClient trader = gateway.open("alice", 1);
    try (NassauClient dead = gateway.logIn("alice", trader.token(), 1)) {
      requestLongAnswers(dead, 3_600);
    }
    gateway.awaitLogged("DISCONNECTED");
    count(trader, 1, 1);

    NassauClient script = gateway.logIn("alice", trader.token(), 2);
    script.add(2, 1);
    script.nassau().logout();
    script.nassau().getChannel().shutdownOutput();
    script.expect("accepted 2", "K 2");
  }

  @Test
  void shouldEndAConnectionWhoseSessionTheServiceCloses() throws IOException {
    start(Map.of());
    NassauClient client = gateway.open("alice", 1);
    client.add(1, Totals.CLOSING);
    client.add(2, 100);
    client.expect("K -1", "end");
    client.close();
    gateway.awaitLogged("CLOSED_BY_SERVICE");
    gateway.logIn("alice", client.token(), 0).expect("accepted 2");
  }

  @Test
  void shouldAnswerTheEarlierOperationsBeforeItRefusesAPacket() throws IOException {
    start(Map.of());
    NassauClient client = gateway.open("alice", 1);
    client.add(1, 1);
    client.add(3, 100);
    client.add(2, 100);
    client.expect("K 1", "end", "closed");
    client.close();
    gateway.awaitLogged("SEQUENCE_GAP: Operation 3 was not applied. Log in, and continue with 2");

    client = gateway.logIn("alice", client.token(), 2);
    client.add(2, 1);
    client.nassau().send(ByteBuffer.allocate(60_000).putLong(0, 3));
    client.expect("accepted 2", "K 2", "end");
    client.close();
    gateway.awaitLogged("OPERATION_TOO_LONG: Operation 3");

    client = gateway.logIn("alice", client.token(), 3);
    client.add(3, 1);
    client.nassau().logout();
    client.expect("accepted 3", "K 3", "closed");

    client = gateway.logIn("alice", client.token(), 4);
    client.expect("accepted 4");
    client.nassau().send(ByteBuffer.allocate(7));
    client.expect("end");
    gateway.logIn("alice", "TEST", 4).expect("rejected S");
    gateway.awaitLogged("PROTOCOL_ERROR: The session field must be blank");
  }

  @Test
  void shouldKeepTheNumberOfAnAnswerThatIsTooLongOrNotCached() throws IOException {
    start(Map.of(Setting.SESSION_WINDOW, 4));
    NassauClient client = gateway.open("alice", 1);
    client.nassau().send(Totals.operation(1, 1, 65_523));
    client.expect("K 1");
    assertEquals(65_523, client.lastLength());
    client.nassau().send(Totals.operation(2, 1, 65_524));
    client.nassau().send(Totals.operation(3, 1, ReplicatedService.MAX_ANSWER_LENGTH + 1));
    client.expect("L", "G");
    count(client, 4, 2_100);

    NassauClient late = gateway.logIn("alice", client.token(), 2);
    late.expect("accepted 2");
    LongStream.rangeClosed(2, 2_096).forEach(number -> late.expect("G"));
    expectTotals(late, 2_097, 2_100);
    count(late, 2_101, 2_101);
  }

  private static void requestLongAnswers(NassauClient client, int count) throws IOException {
    ByteBuffer packets = ByteBuffer.allocate(count * 23);
    for (int number = 1; number <= count; number++) {
      packets.putShort((short) 21).put(Soup.UNSEQUENCED_DATA);
      packets.put(Totals.operation(number, 1, 60_000));
    }
    assertEquals(packets.capacity(), client.nassau().getChannel().write(packets.flip()));
  }

  @Test
  void shouldServeOthersWhileAClientDoesNotRead() throws IOException {
    start(Map.of());
    NassauClient slow = gateway.open("alice", 1);
    NassauClient slowSubscriber = gateway.open("md", 1);
    NassauClient other = gateway.open("bob", 1);
    int count = 200; // 12 MB, which no socket buffer holds
    requestLongAnswers(slow, count);
    pair.outputs("totals").await(count);

    other.add(1, 0);
    other.expect("K " + count);
    assertTrue(gateway.status().messages() < 2L * count, "the slow readers are behind");
    expectTotals(slow, 1, count);
    expectTotals(slowSubscriber, 1, count);
  }

  @Test
  void shouldLoseNoAnswerOfAClientThatPausesReading() throws IOException {
    start(Map.of());
    NassauClient slow = gateway.open("alice", 1);
    int count = 1_000; // 60 MB, which neither a socket nor the cache of answers holds
    requestLongAnswers(slow, count);
    pair.ownerOutputs(7).await(pair.settings().getInt(Setting.GATEWAY_IN_FLIGHT_MAX));

    assertTrue(gateway.status().operations() < count, "the later operations wait");
    expectTotals(slow, 1, count);
  }

  @Test
  void shouldServeTwoHundredConnectionsAndRefuseTheNext() throws IOException {
    int each = 100;
    String users =
        IntStream.range(0, each)
            .mapToObj(id -> "u" + id + "=session:u" + id)
            .collect(Collectors.joining(",", "md=stream:totals,", ""));
    start(Map.of(Setting.GATEWAY_USERS, users, Setting.GATEWAY_CONNECTIONS_MAX, 2 * each));
    List<NassauClient> traders = new ArrayList<>();
    List<NassauClient> subscribers = new ArrayList<>();
    Runnable heartbeats =
        () -> Stream.concat(traders.stream(), subscribers.stream()).forEach(NassauClient::poll);
    for (int id = 0; id < each; id++) {
      traders.add(gateway.logIn("u" + id, "", 1));
      subscribers.add(gateway.open("md", 1));
      heartbeats.run();
    }
    for (int id = 0; id < each; id++) {
      traders.get(id).add(1, 1);
      traders.get(id).expect("accepted 1", "K " + (id + 1));
      heartbeats.run();
    }
    subscribers.forEach(subscriber -> expectTotals(subscriber, 1, each));
    assertEquals(2 * each, gateway.status().clients().size());

    gateway.logIn("md", "", 1).expect("closed");
    gateway.awaitLogged("GATEWAY_FULL");
  }
}
