package io.hotpair.benchmarks.rig;

import io.hotpair.engine.harness.load.LoadPlan;
import java.nio.file.Path;

/**
 * What all rigs ask of their load. Operations have a size, or are generated orders for 0. Each run
 * has new processes, and a directory in the parent.
 */
public record LoadOptions(
    int size, long seed, int clients, int runs, double warmUpSeconds, double seconds, Path parent) {
  private static final int MOST_CLIENTS = 64;

  public LoadOptions {
    if (clients < 1 || clients > MOST_CLIENTS || runs < 1 || seconds <= 0 || warmUpSeconds < 0) {
      throw new IllegalArgumentException(
          "clients must be 1 to " + MOST_CLIENTS + ", runs 1 or more, seconds above 0");
    }
  }

  /** A load at a rate, with the warm-up and the time that counts. */
  public LoadPlan plan(long rate) {
    return LoadPlan.ofSeconds(rate, warmUpSeconds, seconds);
  }
}
