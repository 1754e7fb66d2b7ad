package io.hotpair.engine.kernel.node.ring;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.node.ports.StageTimes;

/** Creates rings with the production's capacities, which sample no times. */
public final class TestRings {
  private TestRings() {}

  public static OperationRing of(int size, int maxPayloadLength) {
    return new OperationRing(
        size, maxPayloadLength, () -> 0, StageTimes.NONE, Capacities.PRODUCTION);
  }
}
