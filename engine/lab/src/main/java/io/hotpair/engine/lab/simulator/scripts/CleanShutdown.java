package io.hotpair.engine.lab.simulator.scripts;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.cluster.ClientProcess;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;

/** Shuts a member down with so long a replay ahead that a last snapshot is worth its cost. */
public final class CleanShutdown {
  private static final double SHARE_OF_RUNS = 0.5;

  /** Outweighs a snapshot with little padding. */
  private static final int RECORDS = 200;

  private static final int MAX_PADDING = 4_000;
  private static final long PAUSE_NS = 60_000_000;
  private static final long LOAD_NS = 400_000_000;

  private CleanShutdown() {}

  public static void sometimes(SimRun sim, SimRandom random) {
    if (sim.parameters().storage().snapshots().schedule().replayRecords() == 0
        || sim.parameters().storage().padding() > MAX_PADDING
        || !random.happens(SHARE_OF_RUNS)) {
      return;
    }
    SimNode node = sim.processOf(random.oneOf(sim.watchdog().view().members()));
    ClientProcess client = random.oneOf(sim.clients());
    node.takeSnapshot(); // only a launch with a proof stores a last snapshot
    sim.runFor(PAUSE_NS);
    node.pauseSnapshots(2 * LOAD_NS);
    long end = sim.history().committed() + RECORDS;
    client.flood(true);
    sim.await(() -> sim.history().committed() >= end, LOAD_NS);
    client.flood(false);
    node.shutDown();
    sim.runFor(PAUSE_NS);
    node.repair();
    sim.requireRecovery();
  }
}
