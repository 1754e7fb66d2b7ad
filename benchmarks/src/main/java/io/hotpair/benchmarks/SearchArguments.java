package io.hotpair.benchmarks;

import io.hotpair.benchmarks.rig.ThroughputRig;
import picocli.CommandLine.Option;

/** Options of the search for the highest rate. */
final class SearchArguments {
  private static final double QUICK_PRECISION = 1.2;
  private static final double PRECISION = 1.05;

  /**
   * The number of loads per system that a quick search budgets for. Each load either warms up new
   * processes or tries several rates.
   */
  private static final int QUICK_LOADS = 4;

  @Option(
      names = "--start",
      paramLabel = "RATE",
      description = "First rate of the search. Default: ${DEFAULT-VALUE}.",
      defaultValue = "50000")
  private long start;

  @Option(
      names = "--p99-us",
      paramLabel = "US",
      description = "Bound on p99 in microseconds. Default: ${DEFAULT-VALUE}.",
      defaultValue = "20000")
  private double boundUs;

  @Option(
      names = "--precision",
      paramLabel = "PERCENT",
      description = "How closely to find the highest rate. Default: 5, or 20 with --quick.")
  private Double percent;

  ThroughputRig rig(LoadArguments load, int systems) {
    if (percent != null && !(percent > 0)) {
      throw new IllegalArgumentException("--precision must be above 0");
    }
    double usual = load.isQuick() ? QUICK_PRECISION : PRECISION;
    return new ThroughputRig(
        load.options(systems * QUICK_LOADS),
        start,
        boundUs,
        percent == null ? usual : 1 + percent / 100);
  }
}
