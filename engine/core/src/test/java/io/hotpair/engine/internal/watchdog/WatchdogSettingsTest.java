package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.engine.kernel.watchdog.suspicion.WatchdogTimings;
import java.lang.reflect.Method;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WatchdogSettingsTest {
  @Test
  void shouldHaveTheDefaultsOfTheTimingsThemselves() throws ReflectiveOperationException {
    WatchdogTimings own = new WatchdogTimings();
    WatchdogTimings set =
        WatchdogSettings.timingsOf(Settings.defaults().with(Setting.WARM_UP, "auto"));
    for (Method method : WatchdogTimings.class.getDeclaredMethods()) {
      if (method.getParameterCount() == 0 && method.getName().endsWith("Ns")) {
        assertEquals(method.invoke(own), method.invoke(set), method.getName());
      }
    }
    assertEquals(own.patienceMargin(), set.patienceMargin());
    assertEquals(own.patienceQuantile(), set.patienceQuantile());
  }

  @ParameterizedTest
  @CsvSource({"200, 20000, 1000000", "100, 500, 250000", "200, 800, 400000", "1000, 4000, 2000000"})
  void shouldFitTheStallThresholdBetweenHeartbeatAndTimeout(
      long heartbeatUs, long floorUs, long stallNs) {
    Settings settings =
        Settings.defaults()
            .with(Setting.HEARTBEAT_INTERVAL_US, heartbeatUs)
            .with(Setting.PATIENCE_FLOOR_US, floorUs);
    assertEquals(stallNs, WatchdogSettings.timingsOf(settings).ownStallNs());
  }

  /** Defaults adjust to the explicit settings. */
  @ParameterizedTest
  @CsvSource({
    "PATIENCE_FLOOR_US, 150000, 200, 150000, 150, 3000, 1000",
    "PATIENCE_FLOOR_US, 5000000, 200, 5000000, 5000, 5000, 5000",
    "PATIENCE_FLOOR_US, 500, 125, 500, 100, 3000, 1000",
    "PATIENCE_CEILING_US, 4000000, 200, 20000, 4000, 4000, 1000",
    "HEARTBEAT_INTERVAL_US, 50000, 50000, 200000, 200, 3000, 1000",
  })
  void shouldDeriveDefaultsFromOneSetting(
      Setting setting,
      long value,
      long heartbeatUs,
      long floorUs,
      long ceilingMs,
      long startMs,
      long progressMs) {
    WatchdogTimings timings = WatchdogSettings.timingsOf(Settings.defaults().with(setting, value));
    assertEquals(1_000 * heartbeatUs, timings.heartbeatIntervalNs());
    assertEquals(1_000 * floorUs, timings.patienceFloorNs());
    assertEquals(1_000_000 * ceilingMs, timings.patienceCeilingNs());
    assertEquals(1_000_000 * startMs, timings.startPatienceNs());
    assertEquals(1_000_000 * progressMs, timings.progressTimeoutNs());
  }

  @ParameterizedTest
  @CsvSource({
    "PATIENCE_FLOOR_US, 700, HEARTBEAT_INTERVAL_US, 200, 800 us",
    "PATIENCE_CEILING_US, 100000, PATIENCE_FLOOR_US, 150000, 150000 us",
    "PATIENCE_START_MS, 3000, PATIENCE_CEILING_US, 4000500, 4000.5 ms",
    "PROGRESS_TIMEOUT_MS, 1000, PATIENCE_FLOOR_US, 2000000, 2000.0 ms",
  })
  void shouldNameTwoSettingsThatContradictEachOther(
      Setting low, long lowValue, Setting high, long highValue, String least) {
    Settings settings = Settings.defaults().with(low, lowValue).with(high, highValue);
    String refusal =
        assertThrows(SettingsException.class, () -> WatchdogSettings.timingsOf(settings))
            .getMessage();
    assertTrue(refusal.startsWith(low.key() + " = '" + lowValue + "'"), refusal);
    assertTrue(refusal.contains(high.key() + ", " + least + ";"), refusal);
  }

  @ParameterizedTest
  @CsvSource({"off, 0", "failover, 500000000", "auto, 500000000"})
  void shouldSpendNoTimeOnAWarmUpThatIsOff(String mode, long expectedNs) {
    Settings settings = Settings.defaults().with(Setting.WARM_UP, mode);
    assertEquals(expectedNs, WatchdogSettings.timingsOf(settings).warmUpNs());
  }
}
