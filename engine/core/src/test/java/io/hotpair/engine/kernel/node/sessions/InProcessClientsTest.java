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
import io.hotpair.engine.protocol.Member;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class InProcessClientsTest {
  private static final UnsafeBuffer OPERATION = ScriptedService.operation(8, 0);

  @TempDir private Path directory;
  private final List<String> calls = new ArrayList<>();
  private final InProcessAnswers answers =
      new InProcessAnswers() {
        @Override
        public void onAnswer(long number, long sequence, DirectBuffer in, int at, int length) {
          calls.add("answer " + number);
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
      InProcessIngress ingress = primary.node.inProcessIngress(-7, answers, () -> {});
      offer(ingress);
      primary.pass(LonePrimary.TURN_NS);
      primary.adoptWith(new Member(1, 3));
      offer(ingress); // replicated, but never acknowledged
      primary.pass(LonePrimary.TURN_NS);
      offer(ingress); // never sequenced
      claim(ingress); // committed after the stop
      assertTrue(primary.node.hasInProcessPending());

      primary.node.endInProcess();
      primary.node.endInProcess();
      assertEquals(4, ingress.commit());

      assertEquals(List.of("answer 1", "unknown 2", "dropped 3", "dropped 4"), calls);
      assertFalse(primary.node.hasInProcessPending());
      assertEquals(InProcessIngress.NOT_PRIMARY, ingress.tryClaim(1));
    }
  }

  @Test
  void shouldRefuseCommitAndAbortWithoutAClaimAndDamageNothing() {
    try (LonePrimary primary = new LonePrimary(directory, new ScriptedService())) {
      InProcessIngress ingress = primary.node.inProcessIngress(-7, answers, () -> {});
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
      InProcessIngress live = primary.node.inProcessIngress(-7, answers, () -> {});
      InProcessClients clients = new InProcessClients();
      clients.register(-7, live, answers);
      clients.onClosed(-7);
      clients.onDone(-7);
      assertNull(clients.client(-7));

      // A snapshot can skip the record that ends the session.
      assertSame(clients.register(-8, live, answers), clients.client(-8));
      clients.onStateReplaced();
      clients.onDone(-8);
      assertNull(clients.client(-8));
      live.close();
    }
  }

  @Test
  void shouldSettleOperationsThatATruncationOvertookAndASnapshotReplaced() {
    InProcessClients clients = new InProcessClients();
    InProcessClient client = clients.register(-7, null, answers);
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
