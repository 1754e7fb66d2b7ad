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

  /** So many operations that the snapshot thread runs while their outputs are being copied. */
  private static final int LONG_COPY = 150;

  private static final int MAX_ROUNDS = 40;
  private static final long ROUND_NS = 60_000_000;

  private CrampedJoin() {}

  static void run(SimRun sim, SimRandom random) {
    random.oneOf(sim.clients()).offerMore(LONG_COPY);
    sim.requireRecovery();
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
    // A node that hears the watchdog would give up its log for a repair, instead of copying.
    members.forEach(member -> sim.network().cut(member.endpoint(), joiner.endpoint(), true));
    joiner.revive();
    sim.runFor(ROUND_NS);
    sim.watchdogs().forEach(it -> sim.network().cut(it.endpoint(), joiner.endpoint(), true));
    sim.runFor(ROUND_NS);
    members.forEach(member -> sim.network().reconnect(member.endpoint(), joiner.endpoint()));
    sim.runFor(2 * ROUND_NS);
    sim.watchdogs().forEach(it -> sim.network().reconnect(it.endpoint(), joiner.endpoint()));
    sim.requireRecovery();
  }
}
