package io.hotpair.engine.lab.simulator.scripts;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.service.SimService;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Upgrades the service while the nodes take one snapshot after another. The version then rises
 * during a snapshot or its proof, on a node that has proven the old version. That node may also
 * shut down before its snapshot thread has seen the new version (S6).
 */
public final class BusyUpgrade {
  private static final double SHARE_OF_RUNS = 0.12;

  /** Only a run that limits the length of a replay takes snapshots at a shutdown. */
  private static final double SHARE_WITH_SHUTDOWN = 0.3;

  private static final long ROUND_NS = 4_000_000;
  private static final int MAX_ROUNDS = 200;
  private static final int SPARE_ROUNDS = 10;

  private final SimRun sim;
  private final SimRandom random;

  private BusyUpgrade(SimRun sim, SimRandom random) {
    this.sim = sim;
    this.random = random;
  }

  public static void sometimes(SimRun sim, SimRandom random) {
    // A failure of a user's service should be minimized to the faults that it needs.
    if (sim.parameters().has(Fault.UPGRADE) || sim.userService().isPresent()) {
      return;
    }
    long replayRecords = sim.parameters().storage().snapshots().schedule().replayRecords();
    if (replayRecords > 0 && random.happens(SHARE_WITH_SHUTDOWN)) {
      new BusyUpgrade(sim, random).runWithShutdown((int) replayRecords);
    } else if (random.happens(SHARE_OF_RUNS)) {
      BusyUpgrade script = new BusyUpgrade(sim, random);
      script.upgradeLast(script.upgradeAllButOne());
    }
  }

  private void runWithShutdown(int replayRecords) {
    SimNode last = upgradeAllButOne();
    List<SimNode> others = sim.processes().stream().filter(it -> it != last && it.isUp()).toList();
    others.forEach(other -> other.pauseSnapshots(2 * MAX_ROUNDS * ROUND_NS));
    last.upgrade();
    random.oneOf(sim.clients()).offerMore(replayRecords);
    sim.requireRecovery();
    for (SimNode other : others) {
      other.shutDown();
      sim.runFor(ROUND_NS);
      other.repair();
      sim.requireRecovery();
    }
  }

  /** Returns the member that keeps the old build. The others have had the time for a proof. */
  private SimNode upgradeAllButOne() {
    SimNode last = sim.processOf(random.oneOf(sim.watchdog().view().members()));
    for (SimNode process : sim.processes()) {
      if (process != last) {
        process.upgrade();
        sim.requireRecovery();
      }
    }
    rounds(SPARE_ROUNDS, () -> false);
    return last;
  }

  private void upgradeLast(SimNode last) {
    last.upgrade();
    rounds(
        MAX_ROUNDS,
        () ->
            last.isUp() && last.pipeline().replicated().rules().service() > SimService.FIRST_BUILD);
    rounds(SPARE_ROUNDS, () -> false);
    sim.requireRecovery();
  }

  private void rounds(int most, BooleanSupplier isDone) {
    for (int i = 0; i < most && !isDone.getAsBoolean(); i++) {
      random.oneOf(sim.clients()).offerMore(1);
      sim.processes().forEach(SimNode::takeSnapshot);
      sim.runFor(ROUND_NS);
    }
  }
}
