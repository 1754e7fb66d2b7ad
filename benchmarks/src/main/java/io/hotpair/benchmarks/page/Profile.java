package io.hotpair.benchmarks.page;

import java.util.Locale;

/** How much time the sections of the results page get. */
public enum Profile {
  /** Several long runs of each system. */
  FULL,
  /** Short runs, and at least two of each system that is compared with another. */
  SHORT,
  /** The smallest run that exercises a section. Its results mean nothing. */
  SMOKE;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
