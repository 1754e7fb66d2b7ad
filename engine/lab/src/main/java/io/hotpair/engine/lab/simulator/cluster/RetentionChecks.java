package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.storage.OutputLimits;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import java.util.concurrent.TimeUnit;

/**
 * Checks that pruning leaves what the settings promise. Pruning too much harms a run only if
 * another fault follows, so waiting for the harm would take too many seeds.
 */
final class RetentionChecks {
  private RetentionChecks() {}

  /** Checks that a node could start from each retained snapshot, if the newer ones were corrupt. */
  static void afterPruningRecords(SimRun sim, SimNode node) {
    SimDisk disk = node.disk();
    int promised = sim.parameters().storage().snapshots().keep();
    long usable =
        disk.snapshots().stream()
            .filter(it -> it.sequence() + 1 >= disk.first() && it.sequence() <= disk.last())
            .count();
    if (usable < promised) {
      sim.fail(
          new Violation(
              "retained-snapshots-are-usable",
              node.name()
                  + " has pruned the records before "
                  + disk.first()
                  + ", so it can start from "
                  + usable
                  + " snapshots instead of "
                  + promised));
    }
  }

  /**
   * Checks that the outputs have exceeded a limit, and that the replay has passed them (O4). An age
   * counts only if the node's clock and the replicated time both show it (E2).
   */
  static void beforePruningOutputs(SimRun sim, SimNode node, long upTo, long replicatedNs) {
    SimDisk log = node.disk().outputs();
    OutputLimits limits = sim.parameters().storage().outputs();
    long madeMs = TimeUnit.NANOSECONDS.toMillis(log.output(upTo).timestampNs());
    long ageMs = TimeUnit.NANOSECONDS.toMillis(node.wallNs()) - madeMs;
    long replicatedAgeMs = TimeUnit.NANOSECONDS.toMillis(replicatedNs) - madeMs;
    // The size limit includes the preallocated next segment.
    long bytes = log.length(log.first(), log.last()) + limits.segmentBytes();
    if (ageMs <= limits.maxAgeMs() && bytes <= limits.maxBytes()) {
      failForOutput(sim, node, upTo + ", which is within the limits of its log");
    } else if (bytes <= limits.maxBytes() && replicatedAgeMs <= limits.maxAgeMs()) {
      sim.fail(
          new Violation(
              "no-single-clock-deletes",
              node.name() + " prunes output " + upTo + ", which is old only by its own clock"));
    } else if (upTo > node.pipeline().outputs().published()) {
      failForOutput(sim, node, upTo + ", which its replay has not reached");
    }
  }

  /** Checks that a joining node gives up only outputs that a primary no longer has (J1). */
  static void beforeMakingRoom(SimRun sim, SimNode node, long upTo) {
    if (upTo > sim.history().releasedPosition()) {
      failForOutput(sim, node, upTo + " for a copy that is not installed yet");
    }
  }

  private static void failForOutput(SimRun sim, SimNode node, String output) {
    sim.fail(new Violation("outputs-are-kept", node.name() + " prunes output " + output));
  }
}
