package io.hotpair.engine.lab.simulator;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotpair.engine.lab.simulator.bugs.Focus;
import io.hotpair.engine.lab.simulator.cluster.BugInjector;
import io.hotpair.engine.lab.simulator.scripts.TestScenarios;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LateRefusalTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void shouldNotStopAMember(long seed) {
    Focus focus = Focus.detectedBy("nobody-fails").scenario(TestScenarios::refuseThePrimaryLate);
    SimRunResult result = Simulator.run(seed, focus, BugInjector.NONE);
    assertFalse(result.isFailed(), () -> String.valueOf(result.violation()));
  }
}
