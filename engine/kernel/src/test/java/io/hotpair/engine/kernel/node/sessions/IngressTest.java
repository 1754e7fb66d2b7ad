package io.hotpair.engine.kernel.node.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.node.LonePrimary;
import io.hotpair.engine.kernel.node.ScriptedService;
import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.kernel.state.WindowField;
import io.hotpair.engine.protocol.Member;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.LongStream;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Problems that a single client can cause are tested in {@link
 * io.hotpair.engine.kernel.node.ClientIsolationTest}.
 */
class IngressTest {
  private static final Member OTHER = new Member(1, 3);
  private static final UnsafeBuffer OPERATION = ScriptedService.operation(8, 0);
  private static final UnsafeBuffer TOO_LONG = new UnsafeBuffer(new byte[513]);
  private static final DirectBuffer NAME = new NameRequest(NameAction.OPEN, "a", 0, 5, 0).encode();
  private static final long MOST_OF_A_TIMEOUT_NS = LonePrimary.SESSION_TIMEOUT_NS * 2 / 3;

  @TempDir private Path directory;
  private final ScriptedService service = new ScriptedService();

  @Test
  void shouldSequenceOperationsOfOpenSessionsInTheirOrder() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      primary.offer(6, 1, OPERATION); // nobody has opened this session
      primary.offer(5, 2, OPERATION); // out of order, so the client retransmits it
      primary.offer(5, 1, TOO_LONG);
      primary.offer(5, 1, OPERATION);
      primary.offer(5, 2, OPERATION);
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("open 5", "operation 5.1", "operation 5.2"), service.told);
    }
  }

  @Test
  void shouldApplyBackPressureWhileTheRingIsFull() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      primary.pass(LonePrimary.TURN_NS);
      primary.adoptWith(OTHER); // the new member has not acked anything yet
      long taken = 0;
      while (taken < LonePrimary.RING_SIZE && isTaken(primary, taken + 1)) {
        taken++;
      }
      assertTrue(taken > 0 && taken < LonePrimary.RING_SIZE, "taken: " + taken);
      primary.pass(LonePrimary.TURN_NS);
      primary.hear(OTHER, 1);
      primary.pass(LonePrimary.TURN_NS);
      assertTrue(isTaken(primary, taken + 1), "there is room again");
      primary.pass(LonePrimary.TURN_NS);
      primary.hear(OTHER, 1);
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(
          LongStream.rangeClosed(1, taken + 1).mapToObj(i -> "operation 5." + i).toList(),
          service.told.subList(1, service.told.size()));
    }
  }

  /** Back pressure would also stop the other sessions and the subscribers on the same stream. */
  @Test
  void shouldReadOnWhileIntakeIsPausedAndSequenceEverythingAfterwards() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      primary.pass(LonePrimary.TURN_NS);
      primary.node.host().stopIntake("the disk is full");
      assertTrue(isTaken(primary, 1));
      assertTrue(isTaken(primary, 1), "a repeat");
      assertTrue(isTaken(primary, 2));
      primary.hear(ingress -> assertTrue(ingress.sessions().onSessionClose(5)));
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("open 5"), service.told);

      primary.node.host().stopIntake(null);
      primary.hear(ingress -> {});
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("open 5", "operation 5.1", "operation 5.2", "close 5"), service.told);
    }
  }

  @Test
  void shouldOpenASessionWithoutRoomOnlyIfItSharesAStream() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.hear(ingress -> ingress.sessions().onSessionOpen(5, 1, "gateway"));
      primary.pass(LonePrimary.TURN_NS);
      primary.node.host().limitClients(() -> "no memory");
      primary.hear(ingress -> ingress.sessions().onSessionOpen(6, 1, "gateway"));
      primary.hear(ingress -> ingress.sessions().onSessionOpen(7, 1, "other"));
      primary.hear(ingress -> ingress.sessions().onSessionClose(5));
      primary.hear(ingress -> ingress.sessions().onSessionClose(6));
      primary.pass(LonePrimary.TURN_NS);
      primary.hear(ingress -> ingress.sessions().onSessionOpen(8, 1, "gateway"));
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("open 5", "open 6", "close 5", "close 6"), service.told);
    }
  }

  private static boolean isTaken(LonePrimary primary, long clientSequence) {
    boolean[] isTaken = {false};
    primary.hear(ingress ->
        isTaken[0] =
            ingress
                .operations()
                .onOffer(ClientPath.DIRECT, 5, clientSequence, OPERATION, 0, OPERATION.capacity()));
    return isTaken[0];
  }

  /** An operation in flight survives the primary's failure without any action by its client. */
  @Test
  void shouldSequencePendingOperationsWhenPromoted() {
    try (LonePrimary node = new LonePrimary(directory, service)) {
      node.open(5);
      node.pass(LonePrimary.TURN_NS);
      node.adoptWith(OTHER);
      node.follow(OTHER);
      node.offer(5, 1, OPERATION);
      node.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("open 5"), service.told);

      node.leadAlone();
      node.pass(LonePrimary.TURN_NS);
      node.hear(ingress -> ingress.sessions().onKeepAlive(5));
      node.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("open 5", "operation 5.1"), service.told);
    }
  }

  @Test
  void shouldTakeTheLongestOperationAndNotBeBlockedByInvalidOnes() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      Ingress ingress = primary.node.ingress();
      assertTrue(
          ingress
              .operations()
              .onOffer(ClientPath.DIRECT, 6, 1, OPERATION, 0, OPERATION.capacity()));
      assertTrue(
          ingress.operations().onOffer(ClientPath.DIRECT, 5, 1, TOO_LONG, 0, TOO_LONG.capacity()));
      assertTrue(
          ingress
              .operations()
              .onOffer(ClientPath.DIRECT, 5, 1, TOO_LONG, 0, TOO_LONG.capacity() - 1));
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("open 5", "operation 5.1"), service.told);
    }
  }

  @Test
  void shouldSequenceTheRestOfABatchWhoseStartWasRelayed() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      assertEquals(1, offerBatch(primary, ClientPath.RELAYED, 1));
      assertEquals(2, offerBatch(primary, 2));
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("open 5", "operation 5.1", "operation 5.2"), service.told);
    }
  }

  @Test
  void shouldLoseNeitherRequestsNorATimeoutToAFullRing() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      primary.pass(LonePrimary.TURN_NS);
      int taken = offerBatch(primary, LonePrimary.RING_SIZE);
      assertFalse(primary.node.ingress().sessions().onSessionName(5, NAME, 0, NAME.capacity()));
      primary.nowNs += 2 * MOST_OF_A_TIMEOUT_NS;
      primary.node.onDuty(primary.nowNs);

      primary.pass(MOST_OF_A_TIMEOUT_NS);
      assertEquals(taken, service.count("operation"));
      assertEquals(1, service.count("close"));
    }
  }

  @Test
  void shouldTakeNewMessagesOnlyAfterAllPendingOperations() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      Ingress ingress = primary.node.ingress();
      ingress.gate().pause(true);
      offerBatch(primary, (int) Capacity.DRAINED_PER_CYCLE.production() + 1);
      ingress.gate().pause(false);
      assertFalse(ingress.operations().onDuty());
      assertTrue(ingress.operations().onDuty());
    }
  }

  @Test
  void shouldSequenceOneCopyOfANameRequest() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      for (int copy = 0; copy < 2; copy++) {
        assertTrue(primary.node.ingress().sessions().onSessionName(5, NAME, 0, NAME.capacity()));
      }
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(1, Collections.frequency(primary.kinds(), RecordKind.SESSION_NAME));
    }
  }

  @Test
  void shouldJournalTheWindowOfANewSession() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      primary.pass(LonePrimary.TURN_NS);
      List<Integer> windows =
          primary.records(record ->
              record.kind() == RecordKind.SESSION_OPEN
                  ? WindowField.ofOpening(
                      record.buffer(), record.payloadOffset(), record.payloadLength())
                  : WindowField.ABSENT);
      assertEquals(16, Collections.max(windows));
    }
  }

  @Test
  void shouldRestartATimeoutOnAMessageAndOnPromotion() {
    try (LonePrimary node = new LonePrimary(directory, service)) {
      LongStream.of(5, 6, 7).forEach(node::open);
      node.pass(LonePrimary.TURN_NS);
      node.adoptWith(OTHER);
      node.follow(OTHER);
      node.pass(MOST_OF_A_TIMEOUT_NS);
      node.leadAlone();
      node.pass(MOST_OF_A_TIMEOUT_NS);
      service.told.clear();

      node.offer(5, 1, OPERATION);
      node.hear(ingress -> ingress.sessions().onKeepAlive(6));
      node.pass(MOST_OF_A_TIMEOUT_NS);
      assertEquals(List.of("operation 5.1", "close 7"), service.told);
    }
  }

  /** Offers the first operations of session 5 as one batch, and returns how many were handled. */
  private static int offerBatch(LonePrimary primary, int count) {
    return offerBatch(primary, ClientPath.DIRECT, count);
  }

  private static int offerBatch(LonePrimary primary, ClientPath path, int count) {
    int entryLength = Short.BYTES + OPERATION.capacity();
    UnsafeBuffer batch = new UnsafeBuffer(new byte[count * entryLength]);
    for (int i = 0; i < count; i++) {
      batch.putShort(i * entryLength, (short) OPERATION.capacity(), ByteOrder.LITTLE_ENDIAN);
    }
    return primary
        .node
        .ingress()
        .operations()
        .onOffers(path, 5, 1, count, batch, 0, batch.capacity());
  }
}
