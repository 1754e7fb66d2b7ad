package io.hotpair.engine.lab.simulator.scripts;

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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
@Tag("optimized")
class LongLifeTest {
  private static final long SEED_WITH_AN_OBSERVER = 1;
  private static final int TABLE_LIMIT = 64;

  /** Longer than the script waits after the primary's sessions have expired. */
  private static final long LAG_NS = 7_000_000_000L;

  private final LaggingObserver observer = new LaggingObserver();
  private final SimRun sim =
      new SimRun(
          SEED_WITH_AN_OBSERVER,
          new SimulationOptions(RunKind.LONG_LIFE, 2, 1, Set.of(), UserService.NONE),
          RunLimits.ALL.withOperations(100),
          null,
          observer,
          new Trace(0));

  @Test
  void shouldNotMistakeTheSessionsOfALaggingObserverForALeak() {
    new LongLife(sim, sim.newRandom()).run();

    assertTrue(observer.hasLagged, "the observer never had more sessions than the limit");
    assertTrue(sim.nowNs() >= observer.heldUntilNs, "the sizes were checked too early");
  }

  /** Holds the observer at a record at which many sessions were open. */
  private final class LaggingObserver implements BugInjector {
    private long heldUntilNs;
    private boolean hasLagged;

    @Override
    public boolean isApplying(SimNode node) {
      long sessions = LongLife.sessionsOf(node);
      if (!node.isObserver() && sessions > 2L * sim.clients().length) {
        heldUntilNs = sim.nowNs() + LAG_NS;
      }
      boolean isHeld = node.isObserver() && sessions > TABLE_LIMIT && sim.nowNs() < heldUntilNs;
      hasLagged |= isHeld;
      return !isHeld;
    }
  }
}
