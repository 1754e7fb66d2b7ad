package io.hotpair.benchmarks.page;

import java.util.Locale;

/** How much time the sections of the results page get. */
public enum Profile {
  /** Several long runs of each system. */
  FULL,
  /** One short run of each system. */
  SHORT,
  /** The smallest run that exercises a section. Its results mean nothing. */
  SMOKE;

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
