package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.config.RetentionPolicy;
import io.hotpair.engine.internal.storage.OutputLimits;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.lab.simulator.base.Situation;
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
  static void afterPruningRecords(SimRun sim, SimNode node, boolean wasLow) {
    SimDisk disk = node.disk();
    if (sim.parameters().storage().snapshots().policy() == RetentionPolicy.SPACE) {
      requireLackOfSpace(sim, node, disk.length(disk.first(), disk.last()), "records", wasLow);
    }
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
    if (limits.isHistory() && Math.min(ageMs, replicatedAgeMs) <= limits.maxAgeMs()) {
      requireLackOfSpace(sim, node, log.length(upTo + 1, log.last()), "outputs", false);
    } else if (ageMs <= limits.maxAgeMs() && bytes <= limits.maxBytes()) {
      failForOutput(sim, node, upTo + ", which is within the limits of its log");
    } else if (bytes <= limits.maxBytes() && replicatedAgeMs <= limits.maxAgeMs()) {
      sim.fail(
          new Violation(
              "no-single-clock-deletes",
              node.name() + " prunes output " + upTo + ", which is old only by its own clock"));
    }
    if (upTo > node.pipeline().outputs().published()) {
      failForOutput(sim, node, upTo + ", which its replay has not reached");
    }
  }

  /** Checks that history goes only for lack of space, and that a minimum stays (E3). */
  private static void requireLackOfSpace(
      SimRun sim, SimNode node, long bytesLeft, String what, boolean wasLow) {
    boolean hasLimit = wasLow || sim.parameters().storage().snapshots().historyBytes() > 0;
    if (!hasLimit || !isEnough(sim, bytesLeft)) {
      sim.fail(
          new Violation(
              "history-is-kept",
              node.name()
                  + " prunes "
                  + what
                  + " without need, and keeps "
                  + bytesLeft
                  + " bytes"));
    }
    sim.reach(Situation.HISTORY_TRIMMED);
  }

  /** Returns whether a journal or an output log of this size has the minimum of history. */
  static boolean isEnough(SimRun sim, long bytes) {
    long limit = sim.parameters().storage().snapshots().historyBytes();
    return bytes >= sim.capacities().get(Capacity.LEAST_HISTORY_BYTES).value()
        || (limit > 0 && bytes >= limit / 4);
  }

  /** Lets a joining replica do without the outputs that the node would not send (E3). */
  static void onFirstOutputToSend(SimRun sim, SimNode node, long first) {
    SimDisk log = node.disk().outputs();
    if (first > log.first()
        && first <= log.last()
        && first - 1 > sim.history().releasedPosition()) {
      if (!isEnough(sim, log.length(first, log.last()))) {
        failForOutput(sim, node, (first - 1) + " for a joining replica, which then gets too few");
      }
      sim.history().onOutputsReleased(log, first - 1);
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
