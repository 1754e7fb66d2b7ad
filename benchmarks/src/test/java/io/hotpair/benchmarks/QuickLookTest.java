package io.hotpair.benchmarks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class QuickLookTest {
  private static final double FULL = 40;

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 6, 8})
  void shouldFinishWithinTwoMinutesAndSpendMostOfThemOnWarmUp(int loads) {
    double warmUp = LoadArguments.quickWarmUpSeconds(loads);
    assertTrue(loads * (warmUp + LoadArguments.QUICK_SECONDS) < 120);
    assertTrue(warmUp == FULL || loads * warmUp > 30, "warm-up " + warmUp);
  }

  @ParameterizedTest
  @ValueSource(ints = {12, 1000})
  void shouldApplyAMinimumWarmUp(int loads) {
    assertEquals(2, LoadArguments.quickWarmUpSeconds(loads));
  }
}
