package io.hotpair.engine.kernel.node.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.node.ports.HostConditions;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.SlotPublisher;
import io.hotpair.engine.kernel.node.ring.TestRings;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class BacklogWatchTest {
  private static final long SECOND_NS = 1_000_000_000L;

  private final OperationRing ring = TestRings.of(64, 512);
  private final BacklogWatch watch =
      new BacklogWatch(
          ring,
          new ClientNotifier(
              null, new HostConditions(), Capacities.PRODUCTION.get(Capacity.NOTIFIED_CLIENTS)),
          SECOND_NS);

  @Test
  void shouldWaitLongerForKeepAlivesOnlyWhileTheRingIsFull() {
    watch.onDuty(true, 0);
    assertEquals(SECOND_NS, watch.sessionTimeoutNs(0));

    SlotPublisher publisher = new SlotPublisher(ring);
    for (long number = 1; ring.freeForClients() > 0; number++) {
      publisher.operation(1, number, new UnsafeBuffer(new byte[0]), 0, 0);
    }
    watch.onDuty(true, 5 * SECOND_NS);
    assertEquals(30 * SECOND_NS, watch.sessionTimeoutNs(5 * SECOND_NS));
    assertEquals(SECOND_NS, watch.sessionTimeoutNs(6 * SECOND_NS));
  }
}
