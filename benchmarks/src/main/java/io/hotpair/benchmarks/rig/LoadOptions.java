package io.hotpair.benchmarks.rig;

import io.hotpair.engine.harness.load.LoadPlan;
import java.nio.file.Path;

/**
 * The load options that all rigs share. Each run starts new processes.
 *
 * @param size the operation length in bytes, or 0 for generated orders
 * @param parent the directory in which each run creates its own directory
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

  /** Returns a plan for the given rate, with these options' warm-up and measurement times. */
  public LoadPlan plan(long rate) {
    return LoadPlan.ofSeconds(rate, warmUpSeconds, seconds);
  }
}
