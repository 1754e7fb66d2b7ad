package io.hotpair.benchmarks;

import io.hotpair.benchmarks.rig.BurstRig;
import picocli.CommandLine.Option;

/** Options of the burst rig. */
final class BurstArguments {
  /** A quick run budgets this many loads per system, for the client's warm-up and the failover. */
  private static final int QUICK_LOADS = 3;

  @Option(
      names = "--idle",
      paramLabel = "SECONDS",
      description = "How long the warm cluster is idle before a burst. Default: ${DEFAULT-VALUE}.",
      defaultValue = "7")
  private double idleSeconds;

  BurstRig rig(LoadArguments load, int systems, long rate) {
    return new BurstRig(load.options(systems * QUICK_LOADS), rate, idleSeconds);
  }
}
