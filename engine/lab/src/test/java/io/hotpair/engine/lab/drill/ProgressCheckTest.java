package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.lab.drill.proof.AnswerGap;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProgressCheckTest {
  private static final long MS = 1_000_000;
  private static final Settings PAIR = Settings.defaults();

  private static Optional<ProgressCheck> check(String fault, Settings settings) {
    return ProgressCheck.of(Fault.parse(fault), settings, 0);
  }

  /**
   * Checks a fault that starts at 1 s, with a gap in answers from {@code fromMs} to {@code toMs}.
   */
  private static Optional<String> problem(String fault, long endMs, long fromMs, long toMs) {
    return check(fault, PAIR)
        .orElseThrow()
        .problem(1_000 * MS, endMs * MS, new AnswerGap(fromMs * MS, toMs * MS, 1));
  }

  @Test
  void shouldFailWhenServiceResumesOnlyAfterTheFault() {
    assertEquals(
        Optional.of(
            "service did not resume during cut:client-primary: the client had no answer for the"
                + " last 8000 ms of the fault, and the limit is 4000 ms"),
        problem("cut:client-primary", 9_000, 999, 9_200));
    assertTrue(problem("cut:client-primary", 2_000, 1_001, 2_200).isPresent());
  }

  @Test
  void shouldFailWhenServiceStopsAgainDuringTheFault() {
    assertTrue(problem("cut:client>primary", 9_000, 3_000, 9_200).isPresent());
  }

  @Test
  void shouldPassWhenTheClientIsServedAtTheEndOfTheFault() {
    assertEquals(Optional.empty(), problem("cut:client-primary", 9_000, 8_999, 9_001));
    assertEquals(Optional.empty(), problem("cut:client-primary", 9_000, 8_000, 9_001));
  }

  @Test
  void shouldAllowTheProgressTimeoutForACutBetweenTheNodes() {
    assertEquals(Optional.empty(), problem("cut:primary-hot", 2_000, 1_000, 2_070));
    assertTrue(problem("cut:primary-hot", 4_000, 1_000, 4_070).isPresent());
  }

  @Test
  void shouldFollowTheConfiguredTimeoutAndTheRate() {
    Settings slow = PAIR.with(Setting.PATIENCE_CEILING_US, 2_000_000);
    Fault fault = Fault.parse("stop:primary");
    assertEquals(5_500 * MS, ProgressCheck.of(fault, slow, 1_000 * MS).orElseThrow().boundNs());
  }

  @ParameterizedTest
  @CsvSource({
    "PATIENCE_FLOOR_US, 20000, 700, 1700",
    "PATIENCE_FLOOR_US, 300000, 1100, 2100",
    "PATIENCE_FLOOR_US, 5000000, 10500, 15500",
    "HEARTBEAT_INTERVAL_US, 500000, 4500, 6500"
  })
  void shouldFollowTheTimeoutsThatTheWatchdogDerives(
      Setting setting, long valueUs, long stopMs, long cutMs) {
    Settings raised = PAIR.with(setting, valueUs);
    assertEquals(stopMs * MS, check("stop:primary", raised).orElseThrow().boundNs());
    assertEquals(cutMs * MS, check("cut:primary-hot", raised).orElseThrow().boundNs());
  }

  @Test
  void shouldExpectServiceOnlyWhereItIsPromised() {
    for (String fault :
        List.of(
            "kill:primary",
            "stop:hot",
            "stop:watchdog",
            "stop:client+primary",
            "cut:primary",
            "cut:watchdog",
            "cut:watchdog-primary",
            "cut:client-hot",
            "loss:all")) {
      assertTrue(check(fault, PAIR).isPresent(), fault);
    }
    for (String fault :
        List.of("kill:primary+hot", "stop:hot+watchdog", "storm:hot", "cut:client", "cut:all")) {
      assertFalse(check(fault, PAIR).isPresent(), fault);
    }
    Settings three = PAIR.with(Setting.NODES, "0=127.0.0.1,1=127.0.0.1,2=127.0.0.1");
    assertTrue(check("stop:primary+hot", three).isPresent());
  }
}
