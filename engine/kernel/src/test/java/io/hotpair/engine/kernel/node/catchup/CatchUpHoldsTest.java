package io.hotpair.engine.kernel.node.catchup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import org.junit.jupiter.api.Test;

class CatchUpHoldsTest {
  private static final Limit TIMEOUT = Capacities.PRODUCTION.get(Capacity.CATCH_UP_HOLD_NS);

  private final CatchUpHolds holds = new CatchUpHolds(TIMEOUT);
  private long nowNs;

  private long heldAfterATimeoutWith(long work) {
    nowNs += TIMEOUT.value();
    holds.onHeartbeat(1, work);
    return holds.poll(true, nowNs);
  }

  @Test
  void shouldCountAHoldAsAdvancingWhileItsJoinerWorks() {
    holds.onSnapshotRequest(1, 99);
    for (long work = 1; work <= 10; work++) {
      assertEquals(100, heldAfterATimeoutWith(work));
      assertEquals(100, holds.advancingFrom());
    }

    heldAfterATimeoutWith(10);
    assertEquals(100, heldAfterATimeoutWith(10), "the joiner is alive");
    assertEquals(Long.MAX_VALUE, holds.advancingFrom());

    heldAfterATimeoutWith(11);
    assertEquals(100, holds.advancingFrom());
  }
}
