package io.hotpair.engine.simulation;

/**
 * One machine. Its boot id tells whether what a process left in the page cache can still be there;
 * its number stands for machine id and network address together.
 */
final class SimHost {
  private final int number;
  private final long seed;
  private long bootId = 1;

  SimHost(int number, long seed) {
    this.number = number;
    this.seed = seed;
  }

  /** The clocks of a new process. All processes of one boot share the monotonic clock. */
  SimClock newClock(Chance chance) {
    return SimClock.random(new Chance(Mix.of(seed, bootId)), chance);
  }

  int number() {
    return number;
  }

  /** Another one after each loss of power. */
  long bootId() {
    return bootId;
  }

  void boot() {
    bootId++;
  }
}
