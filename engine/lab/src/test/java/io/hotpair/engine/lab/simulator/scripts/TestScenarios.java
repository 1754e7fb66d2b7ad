package io.hotpair.engine.lab.simulator.scripts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.RegistrationRequest;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.cluster.SimWatchdog;
import io.hotpair.engine.lab.simulator.storage.SimDisk;

/** Scripts like those of {@link Scenarios}, which no injected bug needs. */
public final class TestScenarios {
  private TestScenarios() {}

  /**
   * A refusal of the primary's first request arrives after its registration, and must not stop it.
   */
  public static void refuseThePrimaryLate(Scenarios script) {
    SimRun sim = script.sim;
    SimNode primary = script.primary;
    SimWatchdog watchdog = script.watchdog;
    long incarnation = primary.incarnation();
    watchdog.crash(0);
    script.run(50);
    sim.require(sim.checks()::isRedundant); // a refusal may stop a node that was removed meanwhile
    RegistrationRequest first = primary.adapters().registration().own();
    long otherCluster = watchdog.register().clusterId() + 1;
    watchdog
        .protocol()
        .onClaim(first.following(otherCluster, 0, first.timeline()), watchdog.monotonicNs());
    script.run(50);
    if (!primary.isUp() || primary.incarnation() != incarnation) {
      throw new Violation("nobody-fails", "a late refusal has stopped " + primary.name());
    }
  }

  /**
   * Corrupts the only copy of an output that a subscriber has not received. The standby then
   * rejoins with a snapshot, and the primary repairs itself.
   */
  public static void corruptTheOnlyOutputLog(Scenarios script) {
    SimRun sim = script.sim;
    SimNode primary = script.primary;
    SimNode standby = script.standby;
    int subscriber = sim.clients()[0].endpoint();
    sim.processes().forEach(node -> script.partition(subscriber, node.endpoint()));
    standby.end();
    for (int i = 0; i < 4; i++) {
      script.run(50);
      primary.takeSnapshot();
    }
    SimDisk log = primary.disk().outputs();
    log.corrupt(log.forced(), false);
    standby.revive();
    script.await(() -> script.isMember(standby) && !primary.disk().isCorrupt());
  }

  /** Each fsync takes five failure-detection timeouts, but less than any progress timeout (D3). */
  public static void rejoinOnSlowDisks(Scenarios script) {
    SimRun sim = script.sim;
    sim.endFalseSuspicions();
    sim.network().heal();
    sim.processes().forEach(node -> node.slowDownFsyncs(50_000_000));
    script.primary.crash(false, 1_000_000);
    sim.require(() -> !sim.checks().isRedundant() && sim.watchdog().view().members().size() == 1);
    sim.require(sim.checks()::isRedundant);
    long version = sim.watchdog().view().version();
    long committed = script.standby.protocol().committed();

    sim.runFor(1_000_000_000);

    assertEquals(version, sim.watchdog().view().version());
    assertTrue(script.standby.protocol().committed() > committed);
  }
}
