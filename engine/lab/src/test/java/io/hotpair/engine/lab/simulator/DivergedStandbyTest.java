package io.hotpair.engine.lab.simulator;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.lab.simulator.base.Trace;
import io.hotpair.engine.lab.simulator.cluster.BugInjector;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.plan.RunKind;
import io.hotpair.engine.lab.simulator.plan.RunLimits;
import io.hotpair.engine.lab.simulator.plan.SimulationOptions;
import io.hotpair.engine.lab.simulator.service.UserService;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A standby that diverges must name the primary in its error. {@link SimNode} checks the name. */
class DivergedStandbyTest {
  private static final long MS = 1_000_000;

  @Test
  void shouldNameThePrimaryWhenAnotherStandbysHeartbeatRevealsTheDivergence() {
    SimulationOptions options =
        new SimulationOptions(RunKind.TRANSIENT, 3, 1, Set.of(), UserService.NONE);
    SimRun sim = new SimRun(2, options, RunLimits.ALL, null, BugInjector.NONE, new Trace(0));
    sim.heal();
    SimNode primary = sim.node(sim.watchdog().view().primaryId());
    SimNode diverged = sim.node((primary.id() + 1) % 3);
    SimNode other = sim.node((primary.id() + 2) % 3);

    // The standby lags, so it saves the primary's next digest for later.
    sim.network().cut(other.endpoint(), diverged.endpoint(), true);
    diverged.flipBit();
    diverged.hang(SimNode.Hang.SERVICE);
    long interval = primary.configuration().digestInterval();
    long nextDigest = (primary.pipeline().applied() / interval + 1) * interval;
    sim.clients()[0].offerMore((int) interval);
    sim.require(() -> primary.pipeline().applied() >= nextDigest);
    sim.runFor(6 * MS);

    // It then catches up while it receives only the other standby's heartbeats.
    sim.network().cut(primary.endpoint(), diverged.endpoint(), true);
    sim.runFor(2 * MS);
    sim.network().reconnect(other.endpoint(), diverged.endpoint());
    diverged.hang(SimNode.Hang.NOTHING);

    assertTrue(sim.await(() -> sim.counts().containsKey(SimNode.DIVERGENCES), 20 * MS));
  }
}
