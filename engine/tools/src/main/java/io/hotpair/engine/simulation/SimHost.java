package io.hotpair.engine.simulation;

/**
 * A simulated machine. Its boot id shows whether the page cache has survived since a process last
 * ran. Its number serves as both machine id and network address.
 */
final class SimHost {
  private final int number;
  private final long seed;
  private long bootId = 1;

  SimHost(int number, long seed) {
    this.number = number;
    this.seed = seed;
  }

  /** Returns the clocks of a new process. All processes of one boot share the monotonic clock. */
  SimClock newClock(SimRandom random) {
    return SimClock.random(new SimRandom(Mix.of(seed, bootId)), random);
  }

  int number() {
    return number;
  }

  /** Returns the boot id, which changes after each power failure. */
  long bootId() {
    return bootId;
  }

  void boot() {
    bootId++;
  }
}
