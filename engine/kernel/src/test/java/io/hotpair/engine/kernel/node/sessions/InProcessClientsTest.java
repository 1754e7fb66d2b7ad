package io.hotpair.engine.kernel.node.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.node.LonePrimary;
import io.hotpair.engine.kernel.node.ScriptedService;
import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.pipeline.NamedIngress;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.session.SessionName;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InProcessClientsTest {
  private static final UnsafeBuffer OPERATION = ScriptedService.operation(8, 0);

  @TempDir private Path directory;
  private final List<String> calls = new ArrayList<>();
  private int answerLength;
  private final InProcessAnswers answers =
      new InProcessAnswers() {
        @Override
        public void onAnswer(long number, long sequence, DirectBuffer in, int at, int length) {
          calls.add("answer " + number);
          answerLength = length;
        }

        @Override
        public void onDropped(long number) {
          calls.add("dropped " + number);
        }

        @Override
        public void onUnknown(long number) {
          calls.add("unknown " + number);
        }
      };

  private static void claim(InProcessIngress ingress) {
    assertEquals(InProcessIngress.CLAIMED, ingress.tryClaim(OPERATION.capacity()));
    ingress.buffer().putBytes(ingress.offset(), OPERATION, 0, OPERATION.capacity());
  }

  private static void offer(InProcessIngress ingress) {
    claim(ingress);
    ingress.commit();
  }

  @Test
  void shouldGiveEachAcceptedOperationOneTruthfulCallbackWhenTheNodeStops() {
    try (LonePrimary primary = new LonePrimary(directory, new ScriptedService())) {
      InProcessIngress ingress = primary.node.inProcess().open(-7, answers, () -> {});
      offer(ingress);
      primary.pass(LonePrimary.TURN_NS);
      primary.adoptWith(new Member(1, 3));
      offer(ingress); // replicated, but never acknowledged
      primary.pass(LonePrimary.TURN_NS);
      offer(ingress); // never sequenced
      claim(ingress); // committed after the stop
      assertTrue(primary.node.inProcess().hasPending());

      primary.node.inProcess().end();
      primary.node.inProcess().end();
      assertEquals(4, ingress.commit());

      assertEquals(List.of("answer 1", "unknown 2", "dropped 3", "dropped 4"), calls);
      assertFalse(primary.node.inProcess().hasPending());
      assertEquals(InProcessIngress.NOT_PRIMARY, ingress.tryClaim(1));
    }
  }

  @Test
  void shouldServeOthersWhileMoreClaimsAreOpenThanTheRingHasSlots() {
    ScriptedService service = new ScriptedService();
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      for (int i = 1; i <= LonePrimary.RING_SIZE; i++) {
        claim(primary.node.inProcess().open(-100 - i, answers, () -> {}));
        primary.pass(0);
      }
      primary.open(5);
      primary.offer(5, 1, OPERATION);
      offer(primary.node.inProcess().open(-7, answers, () -> {}));
      primary.pass(LonePrimary.TURN_NS);
      assertTrue(primary.sent.contains("OK 5.1"), primary.sent::toString);
      assertEquals(List.of("answer 1"), calls);
    }
  }

  @Test
  void shouldAnswerACommitThatComesAfterTwoChangesOfPrimary() {
    Member other = new Member(1, 3);
    try (LonePrimary primary = new LonePrimary(directory, new ScriptedService())) {
      InProcessIngress ingress = primary.node.inProcess().open(-7, answers, () -> {});
      claim(ingress);
      primary.pass(LonePrimary.TURN_NS);
      primary.adoptWith(other);
      primary.follow(other);
      primary.hearEpochStart();
      primary.leadAlone();
      assertEquals(3, primary.kinds().stream().filter(RecordKind.EPOCH_START::equals).count());

      ingress.commit();
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("answer 1"), calls);
    }
  }

  @Test
  void shouldRepeatANameRequestThatWasDropped() {
    Member other = new Member(1, 3);
    try (LonePrimary primary = new LonePrimary(directory, new ScriptedService())) {
      NamedIngress ingress =
          primary.node.inProcess().openNamed(-7, SessionName.of("gateway"), answers, () -> {});
      primary.adoptWith(other);
      assertEquals(InProcessIngress.BACK_PRESSURED, ingress.tryOpen());
      primary.follow(other);
      primary.pass(LonePrimary.TURN_NS);
      assertFalse(primary.kinds().contains(RecordKind.SESSION_NAME));

      primary.leadAlone();
      for (int step = 0; step < 3 && ingress.tryOpen() != NamedIngress.OPEN; step++) {
        primary.pass(LonePrimary.TURN_NS);
      }
      assertEquals(NamedIngress.OPEN, ingress.tryOpen());
    }
  }

  @Test
  void shouldAnswerACommitThatFindsTheRingFull() {
    try (LonePrimary primary = new LonePrimary(directory, new ScriptedService())) {
      InProcessIngress late = primary.node.inProcess().open(-7, answers, () -> {});
      claim(late);
      InProcessIngress busy = primary.node.inProcess().open(-8, answers, () -> {});
      int accepted = 0;
      for (; busy.tryClaim(OPERATION.capacity()) == InProcessIngress.CLAIMED; accepted++) {
        busy.buffer().putBytes(busy.offset(), OPERATION, 0, OPERATION.capacity());
        busy.commit();
        primary.node.onDuty(primary.nowNs); // nothing is applied, so no slot is freed
      }
      assertEquals(LonePrimary.RING_SIZE * 3 / 4, accepted);

      late.commit();
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(accepted + 1, calls.size());
      assertEquals(
          List.of("answer " + accepted, "answer 1"), calls.subList(accepted - 1, accepted + 1));
    }
  }

  @Test
  void shouldIgnoreAWriteAfterTheCommit() {
    try (LonePrimary primary = new LonePrimary(directory, new ScriptedService())) {
      InProcessIngress ingress = primary.node.inProcess().open(-7, answers, () -> {});
      claim(ingress);
      MutableDirectBuffer kept = ingress.buffer();
      ingress.commit();
      kept.putLong(ingress.offset(), 99); // would change the length of the answer
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(8, answerLength);
    }
  }

  @Test
  void shouldRefuseCommitAndAbortWithoutAClaimAndDamageNothing() {
    try (LonePrimary primary = new LonePrimary(directory, new ScriptedService())) {
      InProcessIngress ingress = primary.node.inProcess().open(-7, answers, () -> {});
      offer(ingress);
      assertThrows(IllegalStateException.class, ingress::commit);
      assertThrows(IllegalStateException.class, ingress::abort);
      assertThrows(IllegalStateException.class, ingress::buffer);
      offer(ingress);
      ingress.close();
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("answer 1", "answer 2"), calls);
    }
  }

  @Test
  void shouldForgetAClientThatIsClosedAfterItsSessionHasEnded() {
    try (LonePrimary primary = new LonePrimary(directory, new ScriptedService())) {
      InProcessIngress live = primary.node.inProcess().open(-7, answers, () -> {});
      InProcessClients clients = new InProcessClients();
      clients.register(-7, live, null, answers);
      clients.onClosed(-7);
      clients.onDone(-7);
      assertNull(clients.client(-7));

      // A snapshot can skip the record that ends the session.
      assertSame(clients.register(-8, live, null, answers), clients.client(-8));
      clients.onStateReplaced();
      clients.onDone(-8);
      assertNull(clients.client(-8));
      live.close();
    }
  }

  @Test
  void shouldSettleOperationsThatATruncationOvertookAndASnapshotReplaced() {
    InProcessClients clients = new InProcessClients();
    InProcessClient client = clients.register(-7, null, null, answers);
    for (long number = 1; number <= 4; number++) {
      assertTrue(client.accept(number));
    }
    client.onDropped(3);
    client.onAnswer(1, 10, OPERATION, 0);
    clients.onStateReplaced();
    client.onDropped(4);
    assertEquals(List.of("dropped 3", "answer 1", "unknown 2", "unknown 4"), calls);
    assertFalse(clients.hasPending());
  }
}
