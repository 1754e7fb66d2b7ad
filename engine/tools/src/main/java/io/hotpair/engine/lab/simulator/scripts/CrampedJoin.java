package io.hotpair.engine.lab.simulator.scripts;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.storage.SimDisk;
import io.hotpair.engine.protocol.View;
import java.util.List;

/**
 * Makes a standby fall behind the primary's journal, so that it joins by a snapshot, on a nearly
 * full disk. Its last output may be corrupt, and it then copies outputs that it already has (J1).
 */
final class CrampedJoin {
  private static final int OPERATIONS = 5;
  private static final int MAX_ROUNDS = 40;
  private static final long ROUND_NS = 60_000_000;

  private CrampedJoin() {}

  static void run(SimRun sim, SimRandom random) {
    View view = sim.watchdog().view();
    List<SimNode> members = view.members().stream().map(sim::processOf).toList();
    SimNode joiner =
        random.oneOf(members.stream().filter(it -> it.id() != view.primaryId()).toList());
    joiner.takeSnapshot(); // a replay would write the corrupt output again
    sim.runFor(ROUND_NS);
    joiner.end();
    SimDisk disk = joiner.disk();
    disk.fillNearly();
    SimDisk outputs = disk.outputs();
    if (random.happens(0.7) && outputs.forced() >= outputs.first()) {
      disk.onCorrupted();
      outputs.corrupt(outputs.forced(), false);
    }
    for (int round = 0;
        round < MAX_ROUNDS && members.stream().noneMatch(it -> it.disk().first() > disk.last() + 1);
        round++) {
      random.oneOf(sim.clients()).offerMore(OPERATIONS);
      members.forEach(SimNode::takeSnapshot);
      sim.runFor(ROUND_NS);
    }
    joiner.revive();
    sim.requireRecovery();
  }
}
