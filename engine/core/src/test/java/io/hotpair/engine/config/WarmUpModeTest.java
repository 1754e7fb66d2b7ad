package io.hotpair.engine.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class WarmUpModeTest {
  @Test
  void shouldPreferTheSettingToTheEnvironment() {
    Settings unset = Settings.defaults();
    assertEquals(WarmUpMode.AUTO, WarmUpMode.of(unset, ""));
    assertEquals(WarmUpMode.OFF, WarmUpMode.of(unset, "off"));
    assertEquals(WarmUpMode.FULL, WarmUpMode.of(unset.with(Setting.WARM_UP, "full"), "off"));
    assertEquals(
        "HOTPAIR_WARM_UP='no' must be one of full, failover, off, auto. Correct the environment variable,"
            + " or unset it.",
        assertThrows(SettingsException.class, () -> WarmUpMode.of(unset, "no")).getMessage());
  }
}
