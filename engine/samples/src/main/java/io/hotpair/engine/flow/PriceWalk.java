package io.hotpair.engine.flow;

import java.util.SplittableRandom;

/** A fair price in ticks, modelled as a random walk that reverts to its initial value. */
final class PriceWalk {
  private static final int MOVES_ONE_IN = 96;

  /** The distance in ticks at which every move is toward the initial price. */
  private static final int GREATEST_DISTANCE = 200;

  private final long anchorTicks;
  private long ticks;

  PriceWalk(long anchorTicks) {
    this.anchorTicks = anchorTicks;
    ticks = anchorTicks;
  }

  long ticks() {
    return ticks;
  }

  void step(SplittableRandom random) {
    if (random.nextInt(MOVES_ONE_IN) == 0) {
      final boolean up =
          random.nextInt(-GREATEST_DISTANCE, GREATEST_DISTANCE) >= ticks - anchorTicks;
      ticks += up ? 1 : -1;
    }
  }
}
