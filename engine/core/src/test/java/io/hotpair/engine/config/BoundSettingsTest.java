package io.hotpair.engine.config;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Map;
import org.junit.jupiter.api.Test;

class BoundSettingsTest {
  @Test
  void shouldBindEverySettingButNoEnvironmentVariable() {
    Settings bound =
        Settings.bind(
            Map.of(
                "java.options",
                "-Xmx1g",
                "home",
                "/opt",
                "port.8080.tcp",
                "x",
                "port.base",
                "21000"));
    assertEquals(21_000, bound.getInt(Setting.PORT_BASE));
    for (Setting setting : Setting.values()) {
      String key = setting.key().substring("hotpair.".length());
      assertTrue(Settings.bind(Map.of(key, setting.defaultValue())).isGiven(setting), key);
    }
  }

  @Test
  void shouldNameAMisspeltKey() {
    String message =
        assertThrows(SettingsException.class, () -> Settings.bind(Map.of("durabilty", "forced")))
            .getMessage();
    assertTrue(message.contains("no setting 'hotpair.durabilty'"), message);
  }
}
