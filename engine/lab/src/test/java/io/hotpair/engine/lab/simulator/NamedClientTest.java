package io.hotpair.engine.lab.simulator;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.lab.simulator.cluster.BugInjector;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Named clients are killed and restarted, and each request is applied exactly once (C2). */
@Tag("slow")
@Tag("optimized")
class NamedClientTest {
  private static final long RUNS = 16;
  private static final Set<Fault> FAULTS =
      Set.of(
          Fault.CLIENT_CRASH,
          Fault.CLIENT_CLOSE,
          Fault.CUT_CLIENT,
          Fault.CRASH,
          Fault.MOVE,
          Fault.SNAPSHOT,
          Fault.LOSS);

  @Test
  void shouldApplyEachRequestOnceAcrossRestarts() {
    for (long run = 0; run < RUNS; run++) {
      long seed = run * SimRun.ONE_WITH_A_NAME + SimRun.SEED_WITH_A_NAME;
      SimRunResult result = Simulator.run(seed, 2, 1, FAULTS, BugInjector.NONE, 0);
      assertFalse(result.isFailed(), () -> result.seed() + ": " + result.violation());
    }
  }

  @Test
  void shouldNoticeWhenALateOpenEvictsTheLiveClient() {
    InjectedBugResult result =
        InjectedBugResult.search(InjectedBug.SKIP_THE_GENERATION_CHECK, 1, 500);
    assertTrue(result.toString().contains("live-clients-keep-their-name"), result::toString);
  }
}
