package io.hotpair.engine.lab.simulator;

/**
 * Consecutive seeds, and how to execute them.
 *
 * @param threads the number of runs that execute in parallel.
 * @param isTwice whether each seed runs twice, to check that both trace digests are equal.
 */
public record SeedRange(long from, long count, int threads, boolean isTwice) {
  /** Validates the range. */
  public SeedRange {
    if (count < 1 || threads < 1) {
      throw new IllegalArgumentException(
          "seeds " + count + " and threads " + threads + " must be 1 or more");
    }
  }
}
