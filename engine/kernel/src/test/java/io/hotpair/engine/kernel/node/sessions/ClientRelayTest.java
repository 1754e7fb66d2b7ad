package io.hotpair.engine.kernel.node.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.node.Node;
import io.hotpair.engine.kernel.node.RelayPair;
import io.hotpair.engine.kernel.node.ScriptedService;
import io.hotpair.engine.kernel.node.ring.ClientBatch;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule L4: a client that reaches only the hot standby is served. */
class ClientRelayTest {
  private static final long MS = 1_000_000;
  private static final long DELAY_NS = Capacity.RELAY_DELAY_NS.production();

  /** To the primary, back to the standby, and one duty cycle to notice. */
  private static final long HOPS_NS = 3 * RelayPair.STEP_NS;

  private static final UnsafeBuffer QUERY = new UnsafeBuffer(new byte[1]);

  private RelayPair pair;

  @BeforeEach
  void start(@TempDir Path directory) {
    pair = new RelayPair(directory);
    pair.open(1);
    pair.pass(HOPS_NS);
  }

  @AfterEach
  void close() {
    pair.close();
  }

  private void assertAnswered(String answer) {
    assertTrue(pair.answers.contains(answer), () -> answer + " is not in " + pair.answers);
  }

  private void keepAliveFor(long ns) {
    for (long left = ns; left > 0; left -= 500 * MS) {
      pair.send(ingress -> ingress.sessions().onKeepAlive(1));
      pair.pass(500 * MS);
    }
  }

  private void query(long number) {
    pair.send(ingress -> ingress.queries().onSequencedQuery(1, number, false, QUERY, 0, 1));
  }

  @Test
  void shouldRelayNothingWhileThePrimaryReceivesTheClient() {
    for (int i = 1; i <= 100; i++) {
      pair.offer(1, i);
      query(i);
      pair.step();
    }
    keepAliveFor(2 * RelayPair.SESSION_TIMEOUT_NS);
    pair.send(ingress -> ingress.sessions().onSessionClose(1));
    pair.pass(2 * DELAY_NS);

    assertAnswered("OK 1.100");
    assertAnswered("SESSION_CLOSED 1.100");
    assertEquals(0, pair.relayed);
  }

  @Test
  void shouldWaitOnlyForTheFirstOperation() {
    pair.isCut = true;
    pair.offer(1, 1);
    pair.pass(DELAY_NS + HOPS_NS);
    assertAnswered("OK 1.1");

    // Several times around the queue of pending messages.
    for (int i = 2; i <= 5_000; i++) {
      pair.offer(1, i);
      pair.step();
      assertEquals("OK 1." + i, pair.answers.get(pair.answers.size() - 1));
    }
    pair.step();
    assertEquals(5_000, pair.relayed);
    assertEquals(5_000, pair.service.count("operation"));
  }

  @Test
  void shouldDetectManyClientsAtOnce() {
    for (int id = 2; id <= RelayPair.MAX_SESSIONS; id++) {
      pair.open(id);
    }
    pair.pass(HOPS_NS);
    pair.isCut = true;
    for (int id = 1; id <= RelayPair.MAX_SESSIONS; id++) {
      pair.offer(id, 1);
      if (id % 8 == 0) {
        pair.step();
      }
    }
    pair.pass(2 * DELAY_NS + HOPS_NS);

    assertEquals(RelayPair.MAX_SESSIONS, pair.service.count("operation"));
  }

  @Test
  void shouldReportTheBrokenPathAndStopWhenItHeals() {
    pair.isCut = true;
    int next = 1;
    while (next < 200) {
      pair.offer(1, next++);
      pair.pass(10 * MS);
    }
    assertEquals("[" + RelayPair.CHANNEL + ", 0, 1, 1]", pair.notice);

    pair.isCut = false;
    pair.offer(1, next++);
    pair.pass(HOPS_NS);
    int relayed = pair.relayed;
    while (next < 300) {
      pair.offer(1, next++);
      pair.pass(10 * MS);
    }
    assertEquals(relayed, pair.relayed);
    assertNull(pair.notice);
    assertEquals(299, pair.service.count("operation"));
  }

  @Test
  void shouldOpenASessionForAClientThatStartsWhileItIsCutOff() {
    pair.isCut = true;
    pair.open(2);
    pair.pass(20 * MS);
    pair.open(2);
    pair.pass(HOPS_NS);
    assertAnswered("SESSION_OPENED 2.0");

    pair.offer(2, 1);
    pair.pass(HOPS_NS);
    assertAnswered("OK 2.1");
  }

  /** A frame that fits the client's stream can be too long for the relay, whose offer throws. */
  @Test
  void shouldRelayOnlyValidNameRequests() {
    pair.isCut = true;
    pair.open(2);
    pair.pass(20 * MS);
    pair.open(2);
    pair.pass(HOPS_NS);
    int relayed = pair.relayed;
    UnsafeBuffer huge = new UnsafeBuffer(new byte[128 << 10]);
    pair.send(ingress -> ingress.sessions().onSessionName(2, huge, 0, huge.capacity()));
    assertEquals(relayed, pair.relayed);

    pair.openName(2, "gateway", 0);
    pair.pass(HOPS_NS);
    assertAnswered("SESSION_NAME 2");
  }

  @Test
  void shouldRelayARepeatedNameRequestOfASessionThatOpenedDirectly() {
    pair.isCut = true;
    pair.openName(1, "gateway", 0);
    pair.pass(DELAY_NS / 2);
    pair.openName(1, "gateway", 0); // too early
    pair.pass(20 * MS);
    assertEquals(0, pair.relayed);

    pair.openName(1, "gateway", 0);
    pair.pass(HOPS_NS);
    assertAnswered("SESSION_NAME 1");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldShareAFullRingWithDirectClients(boolean isFreedBeforeTheRelayIsPolled) {
    Node primary = pair.primary;
    BooleanSupplier query =
        () -> primary.ingress().queries().onSequencedQuery(1, 1, false, QUERY, 0, 1);
    BooleanSupplier duplicate =
        () -> primary.ingress().operations().onOffer(ClientPath.RELAYED, 1, 0, QUERY, 0, 1);
    while (query.getAsBoolean()) {
      primary.onDuty(pair.nowNs);
    }
    int relayed = 0;
    int direct = 0;
    for (int cycle = 0; cycle < 60; cycle++) {
      boolean isFreeing = cycle % 3 == 0;
      if (isFreeing && isFreedBeforeTheRelayIsPolled) {
        freeOneSlot();
      }
      if (primary.relayInbox().onRelayed(1, 1, duplicate)) {
        relayed += primary.relayInbox().onRelayed(1, 1, query) ? 1 : 0;
      }
      if (isFreeing && !isFreedBeforeTheRelayIsPolled) {
        freeOneSlot();
      }
      direct += primary.intake().poll(limit -> query.getAsBoolean() ? 1 : 0, 1);
      primary.onDuty(pair.nowNs);
    }

    assertEquals(List.of(10, 10), List.of(relayed, direct));
  }

  @Test
  void shouldNotHoldUpClientsWithARepeatedQueryWhileTheRingIsFull() {
    Ingress ingress = pair.primary.ingress();
    while (ingress.queries().onSequencedQuery(1, 1, false, QUERY, 0, 1)) {
      pair.primary.onDuty(pair.nowNs);
    }

    assertTrue(
        ingress.queries().onSequencedQuery(1, 1, true, QUERY, 0, 1), "the repeat is dropped");
  }

  private void freeOneSlot() {
    pair.primary.peerInbox().onAck(1, 1, 1, pair.primary.protocol().committed() + 1, 0, pair.nowNs);
    pair.primary.onDuty(pair.nowNs);
    pair.primary.apply();
  }

  @Test
  void shouldKeepAnIdleSessionAliveOnlyWhileItsClientLives() {
    pair.isCut = true;
    keepAliveFor(3 * RelayPair.SESSION_TIMEOUT_NS);
    assertEquals(0, pair.service.count("close"));
    assertNotNull(pair.notice);

    pair.pass(2 * RelayPair.SESSION_TIMEOUT_NS);
    assertEquals(1, pair.service.count("close"));
    assertNull(pair.notice);
    assertEquals(0, pair.standby.relay().size());
    assertEquals(0, pair.primary.relayInbox().size());
    assertEquals(Long.MIN_VALUE, pair.standby.ingress().sessions().receivedAtNs(1));
  }

  @Test
  void shouldRelayALinearizableQueryBeforeItsClientRepeatsIt() {
    pair.isCut = true;
    query(1);
    pair.pass(DELAY_NS + HOPS_NS);

    assertAnswered("QUERY_ANSWERED 1.1");
    assertEquals(1, pair.relayed);
  }

  @Test
  void shouldCloseASessionAfterItsLastOperation() {
    pair.isCut = true;
    pair.offer(1, 1);
    pair.send(ingress -> ingress.sessions().onSessionClose(1));
    pair.pass(DELAY_NS + HOPS_NS);

    assertEquals(List.of("open 1", "operation 1.1", "close 1"), pair.service.told);
  }

  @Test
  void shouldRelayRetransmissionsOfWhatTheStandbyOrTheRelayHasLost() {
    pair.isCut = true;
    pair.offer(1, 2); // the standby has missed the first one
    pair.pass(5 * DELAY_NS);
    pair.isRelayLosing = true;
    pair.offer(1, 1);
    pair.offer(1, 2);
    pair.pass(5 * DELAY_NS);
    assertEquals(0, pair.service.count("operation"));

    pair.isRelayLosing = false;
    pair.offer(1, 1);
    pair.offer(1, 2);
    pair.pass(HOPS_NS);
    assertEquals(List.of("open 1", "operation 1.1", "operation 1.2"), pair.service.told);
  }

  @Test
  void shouldResumeAfterAStopWhileRelayedOperationsAreInFlight() {
    pair.isCut = true;
    pair.isRelayDelayed = true;
    pair.offer(1, 1);
    pair.pass(DELAY_NS + HOPS_NS);
    pair.standby.relay().onRequest(0, 1, false);
    pair.offer(1, 2);
    pair.pass(DELAY_NS + HOPS_NS);
    pair.isRelayDelayed = false;
    pair.pass(HOPS_NS);

    assertAnswered("OK 1.2");
  }

  @Test
  void shouldKeepTheOrderUnderBackPressure() {
    pair.isCut = true;
    for (int i = 1; i <= 1_000; i++) {
      pair.isRelayFull = i % 100 > 50;
      pair.offer(1, i);
      pair.step();
    }
    pair.pass(DELAY_NS);

    assertAnswered("OK 1.1000");
    assertEquals(1_000, pair.relayed);
  }

  @Test
  void shouldNotRelayToAStalledPrimary() {
    pair.isPrimaryStalled = true;
    pair.offer(1, 1);
    pair.pass(5 * DELAY_NS);
    pair.isPrimaryStalled = false;
    pair.pass(2 * DELAY_NS);

    assertAnswered("OK 1.1");
    assertEquals(0, pair.relayed);
  }

  @Test
  void shouldNotRelayIfAHeartbeatOvertakesTheRecordsAfterAStall() {
    pair.isPrimaryStalled = true;
    pair.offer(1, 1);
    pair.pass(5 * DELAY_NS);
    pair.standby.peerInbox().onAck(0, 1, 1, pair.primary.applied(), 0, pair.nowNs);
    pair.pass(HOPS_NS);
    pair.isPrimaryStalled = false;
    pair.pass(2 * DELAY_NS);

    assertAnswered("OK 1.1");
    assertEquals(0, pair.relayed);
  }

  @Test
  void shouldLeaveRoomForDirectClientsDuringAFlood() {
    pair.open(2);
    pair.pass(HOPS_NS);
    pair.isCut = true;
    pair.offer(1, 1);
    pair.pass(DELAY_NS + HOPS_NS);
    int flood = 20 * RelayPair.RING_SIZE; // also more than the standby can keep pending
    for (int i = 2; i <= flood; i++) {
      pair.offer(1, i);
    }

    UnsafeBuffer operation = ScriptedService.operation(0, 0);
    for (int i = 1; i <= 10; i++) {
      pair.step();
      assertTrue(
          pair.primary
              .ingress()
              .operations()
              .onOffer(ClientPath.DIRECT, 2, i, operation, 0, operation.capacity()));
    }
    assertTrue(pair.service.count("operation 1.") < flood);
    pair.pass(200 * MS);
    assertAnswered("OK 1." + flood);
    assertAnswered("OK 2.10");
  }

  @Test
  void shouldBoundItsTablesUnderAFloodOfSessionRequests() {
    pair.isCut = true;
    pair.isRelayLosing = true;
    for (int id = 2; id < 10 * Capacity.RELAYED_OPENINGS.production(); id++) {
      pair.open(id);
    }
    assertEquals(
        2 * Capacity.RELAYED_OPENINGS.production() + RelayPair.MAX_SESSIONS,
        pair.standby.relay().size());

    pair.isCut = false;
    keepAliveFor(1_500 * MS);
    assertEquals(0, pair.standby.relay().size());
  }

  @Test
  void shouldSequenceOnlyThePendingOperationsWhenPromoted() {
    pair.isCut = true;
    pair.isPrimaryStalled = true;
    query(1);
    pair.offer(1, 1);
    pair.standby.onView(new View(2, 2, 1, List.of(new Member(1, 1))));
    pair.pass(HOPS_NS);

    assertAnswered("OK 1.1");
    assertEquals(1, pair.standby.replicated().session(1).lastClientSequence());
  }

  @Test
  void shouldRelayANewBatchOnArrival() {
    pair.isCut = true;
    pair.standby.relay().onRequest(0, 1, true);
    UnsafeBuffer batch = ClientBatch.encode(1, 8, 8, 8);
    pair.send(ingress ->
        ingress.operations().onOffers(ClientPath.DIRECT, 1, 1, 3, batch, 0, batch.capacity()));

    assertEquals(3, pair.relayed);
  }
}
