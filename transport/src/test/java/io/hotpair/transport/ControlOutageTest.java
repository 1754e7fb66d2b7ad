package io.hotpair.transport;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.transport.channel.Topology;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests N2 on a clock that advances by one heartbeat interval in each duty cycle. */
class ControlOutageTest {
  private static final long BEAT_NS = 200_000;
  private static final int BEATS_IN_MS = 5;

  private long beats;

  @ParameterizedTest
  @CsvSource({"UNICAST, 300, 10", "MULTICAST, 300, 10", "UNICAST, 700, 120", "MULTICAST, 700, 120"})
  void shouldDeliverTheNewestHeartbeatSoonAfterAnOutage(
      Topology.Mode mode, int outageMs, int withinMs) {
    try (Group group = new Group(mode, 2)) {
      group.useClock(() -> beats * BEAT_NS);
      TestNode sender = new TestNode(group, 0);
      TestNode receiver = new TestNode(group, 1);
      group.await("a heartbeat", () -> isNewestHeard(group, sender, receiver));
      int port = group.topology.feedPort(mode == Topology.Mode.UNICAST ? 1 : 0);
      receiver.driver.cut(port, true);
      for (int i = 0; i < outageMs * BEATS_IN_MS; i++) {
        assertFalse(isNewestHeard(group, sender, receiver));
      }

      receiver.driver.cut(port, false);
      long healed = beats;
      group.await("the newest heartbeat", () -> isNewestHeard(group, sender, receiver));

      assertTrue(beats - healed <= (long) withinMs * BEATS_IN_MS, (beats - healed) + " heartbeats");
    }
  }

  private boolean isNewestHeard(Group group, TestNode sender, TestNode receiver) {
    receiver.control.clear();
    sender.beat(++beats);
    group.turn();
    return receiver.control.stream()
        .anyMatch(text -> text.startsWith("heartbeat 0 HOT " + beats + " "));
  }
}
