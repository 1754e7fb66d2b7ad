package io.hotpair.transport.memory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.aeron.Aeron;
import io.hotpair.transport.Group;
import io.hotpair.transport.TestClient;
import io.hotpair.transport.TestNode;
import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.frame.SendResult;
import io.hotpair.transport.sbe.AnswerStatus;
import io.hotpair.transport.streams.AnswerPublisher;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests a new client that arrives when the node's media driver has no counters left. */
@Tag("slow")
class ClientCapacityTest {
  private static final int TYPE_ID = 2_000;
  private static final int CLIENTS = 8;

  /** Too few counters for a stream to a client, and fewer than the reserve for other nodes. */
  private static final int LEFT = 5;

  private final UnsafeBuffer nothing = new UnsafeBuffer(new byte[0]);

  @Test
  void shouldServeExistingClientsAndAcceptANewClientOnceThereIsCapacity() {
    try (Group group = new Group(Topology.Mode.MULTICAST, 1)) {
      group.serve(CLIENTS);
      TestNode node = new TestNode(group, 0);
      group.serve(0);
      TestClient served = new TestClient(group);
      AnswerPublisher answers = answersTo(node, served);
      group.await("the first is heard", () -> isHeard(node, served, 1) && isOpen(answers));
      assertEquals(null, node.driver.lackForClients());

      Aeron others =
          Aeron.connect(
              new Aeron.Context()
                  .aeronDirectoryName(node.driver.directory())
                  .errorHandler(error -> {}));
      take(group, node, others);
      group.await("it is told", () -> node.driver.lackForClients() != null);
      group.turnFor(2 * ClientCapacity.SAMPLE_INTERVAL_NS, () -> {});
      TestClient newcomer = new TestClient(group);
      AnswerPublisher late = answersTo(node, newcomer);
      node.ingress.clear();
      group.await(
          "the first is heard many times",
          () ->
              isHeard(node, served, 1) && !isHeard(node, newcomer, 2) && node.ingress.size() > 100);
      assertFalse(isHeard(node, newcomer, 2));
      assertFalse(isOpen(late));
      assertEquals(SendResult.SENT, answers.publish(AnswerStatus.OK, 1, 1, 1, nothing, 0, 0));
      assertEquals(
          List.of(),
          group.errors.stream().filter(error -> error.startsWith("node-0: java.")).toList(),
          "errors of the whole process");
      assertTrue(
          group.errors.stream().anyMatch(error -> error.contains("This node refuses new clients")),
          group.errors::toString);

      others.close();
      group.await("the newcomer is heard", () -> isHeard(node, newcomer, 2) && isOpen(late));
      group.await("there is room", () -> node.driver.lackForClients() == null);
    }
  }

  private static AnswerPublisher answersTo(TestNode node, TestClient client) {
    return node.transport.openAnswers(
        client.transport.responseChannel(), client.transport.responseStreamId());
  }

  private static boolean isOpen(AnswerPublisher answers) {
    return answers.state() == AnswerPublisher.State.OPEN;
  }

  private static boolean isHeard(TestNode node, TestClient client, long sessionId) {
    client.transport.ingress().keepAlive(sessionId);
    return node.ingress.contains("alive " + sessionId);
  }

  /** Allocates all but a few of the driver's counters. */
  private static void take(Group group, TestNode node, Aeron others) {
    for (int i = free(node) - LEFT; i > 0; i--) {
      others.asyncAddCounter(TYPE_ID, "taken");
      if (i % 64 == 0) {
        group.turn();
      }
    }
    group.await("they are taken", () -> free(node) <= LEFT);
  }

  private static int free(TestNode node) {
    return ClientCapacity.freeCounters(node.driver.aeron().countersReader(), Long.MAX_VALUE);
  }
}
