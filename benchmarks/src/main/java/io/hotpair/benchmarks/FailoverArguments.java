package io.hotpair.benchmarks;

import io.hotpair.benchmarks.rig.FailoverRig;
import picocli.CommandLine.Option;

/** Options of the failover rig. */
final class FailoverArguments {
  /** The total number of faults with {@code --quick}. Each takes 20 to 30 s, including recovery. */
  private static final int QUICK_KILLS = 4;

  /** With {@code --quick}, each warm-up is as long as if this many loads shared the time budget. */
  private static final int QUICK_LOADS = 6;

  @Option(
      names = "--repeat",
      paramLabel = "N",
      description =
          "Faults per run. Default: 20. With --quick, the default is a total of 4 faults, "
              + "divided among the compared systems.")
  private Integer repeat;

  @Option(
      names = "--kill",
      paramLabel = "TARGET",
      description = "The node to hit: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.",
      defaultValue = "primary")
  private FailoverRig.Victim victim;

  @Option(
      names = "--blow",
      paramLabel = "FAULT",
      description = {
        "The fault: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.",
        "'cut' isolates the node, and 'link' partitions it from the other node only. Both use"
            + " network namespaces (root). 'move' is a planned switchover."
      },
      defaultValue = "kill")
  private FailoverRig.Fault blow;

  /** Returns whether the fault is a partition, which needs network namespaces. */
  boolean needsLab() {
    return blow == FailoverRig.Fault.CUT || blow == FailoverRig.Fault.LINK;
  }

  FailoverRig rig(LoadArguments load, int systems, long rate) {
    int times = repeat != null ? repeat : load.isQuick() ? QUICK_KILLS / systems : 20;
    return new FailoverRig(load.options(QUICK_LOADS), rate, times, victim, blow);
  }
}
