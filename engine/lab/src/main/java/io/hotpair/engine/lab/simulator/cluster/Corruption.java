package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.SimulatedCrash;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.protocol.Member;
import java.util.List;

/** Corrupts a node's fsynced data (B3). */
final class Corruption {
  private Corruption() {}

  /** Corrupts a record, an output or a snapshot, unless another node is corrupt already. */
  static void inject(SimRun sim, SimNode node, SimRandom random) {
    if (sim.processes().stream().anyMatch(process -> process.disk().isCorrupt())) {
      return;
    }
    SimDisk disk = node.disk();
    disk.onCorrupted();
    SimDisk log = random.happens(0.3) ? disk.outputs() : disk;
    List<SnapshotStore.Entry> snapshots = disk.snapshots();
    if (!snapshots.isEmpty() && random.happens(0.3)) {
      SnapshotStore.Entry snapshot = random.oneOf(snapshots);
      disk.files().corrupt(snapshot.path(), random);
      sim.event(node.name(), "has a corrupt snapshot of #", snapshot.sequence());
    } else if (log.forced() >= log.first()) {
      long sequence = random.between(log.first(), log.forced());
      log.corrupt(sequence, random.happens(0.5));
      sim.event(node.name(), "has a corrupt " + (log == disk ? "record #" : "output #"), sequence);
    }
  }

  /**
   * Simulates an operator who restores a corrupt file from a backup. The operator does so only if
   * no other member is serving, because the progress guarantee (L1) does not cover corruption of
   * the only copy. If another member is serving, the node must repair itself.
   */
  static void restoreIfOnlyCopy(SimRun sim, SimNode node) {
    if (sim.faults().isHealed() && !isAnotherMemberServing(sim, node)) {
      sim.event("operator", "restores the corrupt file of " + node.name());
      node.disk().undoCorruption();
      if (node.isUp()) {
        throw new SimulatedCrash(false); // the node must restart to read the restored file
      }
    }
  }

  private static boolean isAnotherMemberServing(SimRun sim, SimNode node) {
    for (Member member : sim.watchdog().view().members()) {
      SimNode other = sim.processOf(member);
      if (other != node && other.isUp() && other.incarnation() == member.incarnation()) {
        return true;
      }
    }
    return false;
  }
}
