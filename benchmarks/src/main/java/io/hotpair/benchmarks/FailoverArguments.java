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
      description = "Kills in each run. Default: 20, quick: 4 of all systems together.")
  private Integer repeat;

  @Option(
      names = "--kill",
      description = "Who is hit: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.",
      defaultValue = "primary")
  private FailoverRig.Victim victim;

  @Option(
      names = "--blow",
      description = {
        "How: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.",
        "cut: the node's cable is pulled; link: only the other node no longer reaches it. Both put"
            + " every process into a network namespace (root). move: nothing is hit, another node"
            + " is made primary on purpose."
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
