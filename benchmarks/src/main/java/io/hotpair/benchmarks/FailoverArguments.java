package io.hotpair.benchmarks;

import io.hotpair.benchmarks.rig.FailoverRig;
import picocli.CommandLine.Option;

/** Options of the failover rig. */
final class FailoverArguments {
  /** Of all systems together: one takes 20 to 30 s until the group is whole again. */
  private static final int QUICK_KILLS = 4;

  /** As much of a quick look as is left for each warm-up. */
  private static final int QUICK_LOADS = 6;

  @Option(
      names = "--repeat",
      description = "Faults per run. Default: 20, or with --quick 4 over all systems.")
  private Integer repeat;

  @Option(
      names = "--kill",
      description = "The node to hit: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.",
      defaultValue = "primary")
  private FailoverRig.Victim victim;

  @Option(
      names = "--blow",
      description = {
        "The fault: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.",
        "'cut' isolates the node, and 'link' partitions it from the other node only. Both use"
            + " network namespaces (root). 'move' is a planned switchover."
      },
      defaultValue = "kill")
  private FailoverRig.Blow blow;

  /** Whether links are to be cut. */
  boolean needsLab() {
    return blow == FailoverRig.Blow.CUT || blow == FailoverRig.Blow.LINK;
  }

  FailoverRig rig(LoadArguments load, int systems, long rate) {
    int times = repeat != null ? repeat : load.isQuick() ? QUICK_KILLS / systems : 20;
    return new FailoverRig(load.options(QUICK_LOADS), rate, times, victim, blow);
  }
}
