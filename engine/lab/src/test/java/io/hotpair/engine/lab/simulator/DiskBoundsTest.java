package io.hotpair.engine.lab.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.RetentionPolicy;
import io.hotpair.engine.internal.launch.SnapshotSettings;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Trace;
import io.hotpair.engine.lab.simulator.cluster.BugInjector;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.RunKind;
import io.hotpair.engine.lab.simulator.plan.RunLimits;
import io.hotpair.engine.lab.simulator.plan.SimulationOptions;
import io.hotpair.engine.lab.simulator.scripts.LongJoin;
import io.hotpair.engine.lab.simulator.service.UserService;
import java.util.List;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A node outside the view must take snapshots and prune, however long it stays there (L3, X3). */
class DiskBoundsTest {
  private static final int MAX_INTERVAL = 40;

  /** Returns a healthy cluster whose only unusual setting is a short interval of snapshots. */
  private static SimRun clusterWithShortRetention(RunKind kind) {
    SimulationOptions options =
        new SimulationOptions(kind, 2, 1, Set.of(Fault.SHORT_RETENTION), UserService.NONE);
    SimRun sim =
        LongStream.iterate(1, seed -> seed + 1)
            .mapToObj(seed ->
                new SimRun(seed, options, RunLimits.ALL, null, BugInjector.NONE, new Trace(0)))
            .filter(run -> interval(run) > 0 && interval(run) <= MAX_INTERVAL)
            .filter(run -> settings(run).policy() == RetentionPolicy.DELETE)
            .findFirst()
            .orElseThrow();
    sim.heal();
    return sim;
  }

  private static SnapshotSettings settings(SimRun sim) {
    return sim.parameters().storage().snapshots();
  }

  private static long interval(SimRun sim) {
    return settings(sim).schedule().operations();
  }

  /** Returns enough operations for a joining replica to fill segments and prune them. */
  private static int operations(SimRun sim) {
    return 2 * MAX_INTERVAL * (settings(sim).keep() + 2);
  }

  @Test
  void shouldPruneTheJournalsOfTheInactiveSite() {
    SimRun sim = clusterWithShortRetention(RunKind.SITE_SWITCH);

    sim.clients()[0].offerMore(operations(sim));
    sim.requireRecovery();

    for (SimNode node : List.of(sim.node(2), sim.node(3))) {
      assertTrue(node.protocol().isInactive());
      assertTrue(sim.await(() -> node.disk().first() > 1, 1_000_000_000), "nothing is pruned");
    }
  }

  @Test
  void shouldPruneTheJournalOfAReplicaThatIsNeverAdmitted() {
    SimRun sim = clusterWithShortRetention(RunKind.TRANSIENT);
    SimNode joiner = sim.node(1 - sim.watchdog().view().primaryId());
    long before = joiner.disk().last();

    LongJoin.keepOut(sim, joiner, operations(sim));

    assertEquals(NodeRole.CATCHING_UP, joiner.protocol().role());
    assertTrue(joiner.disk().first() > before, "nothing is pruned");
    assertEquals(0, sim.reached().times(Situation.SNAPSHOT_INSTALLED));
  }
}
