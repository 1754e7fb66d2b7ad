package io.hotpair.engine.lab.simulator.base;

import java.util.List;
import java.util.SplittableRandom;

/** The source of randomness in a simulation run. The same seed produces the same values. */
public final class SimRandom {
  private final SplittableRandom random;

  public SimRandom(long seed) {
    this(new SplittableRandom(seed));
  }

  private SimRandom(SplittableRandom random) {
    this.random = random;
  }

  /** Returns an independent generator, so that one component's draws do not affect the others. */
  public SimRandom split() {
    return new SimRandom(random.split());
  }

  public boolean happens(double probability) {
    return probability > 0 && random.nextDouble() < probability;
  }

  public int below(int bound) {
    return random.nextInt(bound);
  }

  public long between(long least, long greatest) {
    return least == greatest ? least : random.nextLong(least, greatest + 1);
  }

  public double between(double least, double greatest) {
    return least + random.nextDouble() * (greatest - least);
  }

  /** Returns a log-uniformly distributed value between the bounds. */
  public long scaled(long least, long greatest) {
    return (long) (least * Math.exp(random.nextDouble() * Math.log((double) greatest / least)));
  }

  /** Returns an exponentially distributed value, capped at about ten times the mean. */
  public long about(long mean) {
    return 1 + (long) Math.min(10.0 * mean, -Math.log(1.0 - random.nextDouble()) * mean);
  }

  public long anyLong() {
    return random.nextLong();
  }

  public <T> T oneOf(T[] values) {
    return values[random.nextInt(values.length)];
  }

  public <T> T oneOf(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }
}
