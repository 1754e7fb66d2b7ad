package io.hotpair.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.Host;
import io.hotpair.engine.internal.host.TopologySettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ThreeHostsTest {
  private static final Path DIRECTORY =
      Path.of(System.getProperty("hotpair.home", "..")).resolve("docs/three-hosts");

  /** Only the defaults of these settings are safe to copy to an unknown machine. */
  private static final List<Setting> NEED_MEASUREMENT =
      List.of(
          Setting.THREADS,
          Setting.IDLE,
          Setting.WATCHDOG_IDLE,
          Setting.CPU_SEQUENCER,
          Setting.HEARTBEAT_INTERVAL_US,
          Setting.PATIENCE_FLOOR_US);

  @ParameterizedTest
  @ValueSource(strings = {"node-a", "node-b"})
  void shouldNotDeleteOutputsForTheirAge(String name) {
    Settings settings = Settings.load(DIRECTORY.resolve(name + ".properties"));
    assertEquals("0", settings.get(Setting.OUTPUT_LOG_HOURS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"node-a", "node-b", "watchdog", "client", "gateway"})
  void shouldReadTheDocumentedSettingsAndAgreeOnThePair(String name) {
    Settings settings = Settings.load(DIRECTORY.resolve(name + ".properties"));
    assertEquals(Map.of(0, "10.0.0.1", 1, "10.0.0.2"), TopologySettings.nodesOf(settings));
    assertEquals("239.192.71.1", settings.get(Setting.MULTICAST_GROUP));
    for (Setting tuning : NEED_MEASUREMENT) {
      assertEquals(tuning.defaultValue(), settings.get(tuning), tuning.key());
    }
    assertEquals(20_400, Host.of(settings).topology().portBase());
  }
}
