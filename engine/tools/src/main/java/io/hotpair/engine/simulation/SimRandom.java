package io.hotpair.engine.simulation;

import java.util.List;
import java.util.SplittableRandom;

/** The source of randomness in a simulation run. The same seed produces the same values. */
final class SimRandom {
  private final SplittableRandom random;

  SimRandom(long seed) {
    this(new SplittableRandom(seed));
  }

  private SimRandom(SplittableRandom random) {
    this.random = random;
  }

  /** Returns an independent generator, so that one component's draws do not affect the others. */
  SimRandom split() {
    return new SimRandom(random.split());
  }

  boolean happens(double probability) {
    return probability > 0 && random.nextDouble() < probability;
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  long between(long least, long greatest) {
    return least == greatest ? least : random.nextLong(least, greatest + 1);
  }

  double between(double least, double greatest) {
    return least + random.nextDouble() * (greatest - least);
  }

  /** Returns a log-uniformly distributed value between the bounds. */
  long scaled(long least, long greatest) {
    return (long) (least * Math.exp(random.nextDouble() * Math.log((double) greatest / least)));
  }

  /** Returns an exponentially distributed value, capped at about ten times the mean. */
  long about(long mean) {
    return 1 + (long) Math.min(10.0 * mean, -Math.log(1.0 - random.nextDouble()) * mean);
  }

  long anyLong() {
    return random.nextLong();
  }

  <T> T oneOf(T[] values) {
    return values[random.nextInt(values.length)];
  }

  <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
