package io.hotpair.engine.lab.simulator.storage;

import io.hotpair.engine.lab.simulator.base.Mix;
import io.hotpair.engine.lab.simulator.base.SimClock;
import io.hotpair.engine.lab.simulator.base.SimRandom;

/**
 * A simulated machine. Its boot id shows whether the page cache has survived since a process last
 * ran. Its number serves as both machine id and network address.
 */
public final class SimHost {
  private final int number;
  private final long seed;
  private long bootId = 1;

  public SimHost(int number, long seed) {
    this.number = number;
    this.seed = seed;
  }

  /** Returns the clocks of a new process. All processes of one boot share the monotonic clock. */
  public SimClock newClock(SimRandom random) {
    return SimClock.random(new SimRandom(Mix.of(seed, bootId)), random);
  }

  public int number() {
    return number;
  }

  /** Returns the boot id, which changes after each power failure. */
  public long bootId() {
    return bootId;
  }

  public void boot() {
    bootId++;
  }
}
