package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.events.Notices;
import io.hotpair.engine.internal.adapter.AdapterLog;
import io.hotpair.engine.internal.storage.NodeStorage;
import io.hotpair.engine.internal.storage.StoragePlan;
import io.hotpair.engine.internal.storage.StorageRepair;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.lab.simulator.plan.StorageParameters;
import io.hotpair.engine.lab.simulator.service.SimService;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.lab.simulator.storage.SimFiles;

/**
 * Checks that a node could restart without a peer if it lost power now (J1, O4). A missing fsync
 * leaves a window of a few steps, which random power failures almost never hit. This check
 * therefore runs after each change that cannot be undone. It opens a copy of the fsynced data with
 * the production code, so it needs no knowledge of which fsyncs that code should have made.
 */
final class RestartCheck {
  private RestartCheck() {}

  static void run(SimRun sim, SimNode node, String change) {
    SimDisk disk = node.disk();
    if (disk.isCorrupt()) {
      return; // the node may need its peer (B3)
    }
    try {
      SimDisk remains = disk.remains(true);
      long firstBefore = remains.outputs().first();
      long first = restart(sim, node, remains).outputs().first();
      // Completing an installation may replace the log, but a power failure must not cause that.
      if (first > firstBefore
          && first > restart(sim, node, disk.remains(false)).outputs().first()) {
        fail(sim, node, change, "it would lose the outputs before " + first);
      }
    } catch (RuntimeException e) {
      fail(sim, node, change, e.toString());
    }
  }

  private static SimDisk restart(SimRun sim, SimNode node, SimDisk remains) {
    StorageParameters drawn = sim.parameters().storage();
    StoragePlan plan =
        new StoragePlan(
            SimFiles.ROOT,
            RunParameters.CLUSTER_NAME,
            node.configuration().sessionWindow(),
            drawn.snapshots(),
            drawn.outputs(),
            () -> SimService.NAME,
            null, // a service factory could hide a gap, by recreating the outputs
            new AdapterLog((event, values) -> {}, new Notices()),
            sim.capacities());
    try (NodeStorage files = new StorageRepair(plan, new FaultlessStorage(remains)).open()) {
      RuntimeException corruption = files.corruption();
      if (corruption != null) {
        throw corruption;
      }
    }
    return remains;
  }

  private static void fail(SimRun sim, SimNode node, String change, String result) {
    sim.fail(
        new Violation(
            "directory-survives-power-loss",
            "if " + node.name() + " lost power after " + change + ": " + result));
  }
}
