package io.hotpair.engine.lab.simulator;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.lab.simulator.bugs.Focus;
import io.hotpair.engine.lab.simulator.bugs.Focuses;
import io.hotpair.engine.lab.simulator.bugs.IsolatedPrimary;
import io.hotpair.engine.lab.simulator.cluster.BugInjector;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Shows that the simulator's checks can fail: every injected bug must be detected. */
@Tag("slow")
@Tag("optimized")
@Tag("gate")
class InjectedBugsTest {
  private static final long MAX_SEEDS = 100;
  private static final int NODES = 3;

  @ParameterizedTest
  @EnumSource(InjectedBug.class)
  @Execution(ExecutionMode.CONCURRENT)
  void shouldDetectAnInjectedBug(InjectedBug what) {
    InjectedBugResult result = InjectedBugResult.search(what, 1, MAX_SEEDS);
    System.out.println(result);
    assertTrue(result.isCaught(), result::toString);
  }

  @Test
  void shouldSurviveAnIsolatedPrimaryThatRemembersTheNodeItIsAdding() {
    for (long seed = 1; seed <= 20; seed++) {
      SimRunResult result =
          Simulator.run(seed, NODES, 2, Set.of(Fault.LOSS), new IsolatedPrimary(), 0);
      assertFalse(result.isFailed(), () -> result.seed() + ": " + result.violation());
    }
  }

  @ParameterizedTest
  @EnumSource(InjectedBug.class)
  @Execution(ExecutionMode.CONCURRENT)
  void shouldPassTheFocusedRunsWithoutTheBug(InjectedBug what) {
    Focus focus = Focuses.of(what);
    for (long seed = 1; seed <= 3; seed++) {
      SimRunResult result = Simulator.run(seed, focus, BugInjector.NONE);
      assertFalse(result.isFailed(), () -> result.seed() + ": " + result.violation());
    }
  }
}
