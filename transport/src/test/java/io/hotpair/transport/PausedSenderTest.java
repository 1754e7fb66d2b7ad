package io.hotpair.transport;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.transport.channel.Topology;
import io.hotpair.transport.driver.MediaDriverLauncher;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs real drivers on a clock that advances by one step in each duty cycle. */
class PausedSenderTest {
  private static final long STEP_NS = 1_000_000;
  private static final UnsafeBuffer PAYLOAD = new UnsafeBuffer(new byte[8]);

  private long steps;

  @ParameterizedTest
  @EnumSource(
      value = Topology.Mode.class,
      names = {"UNICAST", "MULTICAST"})
  void shouldReceiveFromAClientSoonAfterItsImageHasTimedOut(Topology.Mode mode) {
    try (Group group = new Group(mode, 1)) {
      group.useClock(() -> steps * STEP_NS);
      TestNode node = new TestNode(group, 0);
      TestClient client = new TestClient(group);
      Runnable send =
          () -> {
            client.transport.ingress().offer(1, steps, PAYLOAD, 0, PAYLOAD.capacity());
            client.transport.ingress().flush();
          };
      assertResumes(group, client.driver, send, node.ingress);
    }
  }

  @ParameterizedTest
  @EnumSource(
      value = Topology.Mode.class,
      names = {"UNICAST", "MULTICAST"})
  void shouldReceiveRecordsSoonAfterTheirImageHasTimedOut(Topology.Mode mode) {
    try (Group group = new Group(mode, 2)) {
      group.useClock(() -> steps * STEP_NS);
      TestNode primary = new TestNode(group, 0);
      TestNode standby = new TestNode(group, 1);
      Runnable send = () -> primary.transport.records().offer(PAYLOAD, 0, PAYLOAD.capacity());
      assertResumes(group, primary.driver, send, standby.records);
    }
  }

  private void assertResumes(
      Group group, MediaDriverLauncher sender, Runnable send, List<?> received) {
    BooleanSupplier arrives =
        () -> {
          steps++;
          send.run();
          return !received.isEmpty();
        };
    group.await("a first message", arrives);
    group.turn();
    group.stop(sender);
    for (int i = 0; i < 650; i++) {
      steps++;
      group.turn();
    }
    received.clear();

    group.resume(sender);
    long resumed = steps;
    send.run(); // only once, so the message must not be lost
    group.await(
        "the first message after the pause", () -> ++steps > resumed + 1000 || !received.isEmpty());

    // Aeron's cool-down would last for another 600 ms.
    assertTrue(steps - resumed <= 400, (steps - resumed) + " ms");
  }
}
