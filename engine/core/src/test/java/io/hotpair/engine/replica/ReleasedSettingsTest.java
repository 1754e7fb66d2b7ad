package io.hotpair.engine.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.watchdog.WatchdogSettings;
import io.hotpair.samples.TallyService;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A properties file for the first release must be accepted by every later release. */
class ReleasedSettingsTest {
  /**
   * Settings whose defaults may change. Apart from the directory, they only affect how threads
   * share cores, which neither programs nor other processes can observe.
   */
  private static final Set<Setting> FREE =
      EnumSet.of(Setting.DIR, Setting.IDLE, Setting.WATCHDOG_IDLE, Setting.ACK_HOLD_US);

  @TempDir private Path directory;

  private Settings load(String name) throws Exception {
    return Settings.load(Path.of(getClass().getResource(name + ".properties").toURI()))
        .with(Setting.DIR, directory);
  }

  @ParameterizedTest
  @ValueSource(strings = {"released-defaults", "released-others"})
  void shouldAcceptAllAndWarnOnceAboutEachRetiredSetting(String name) throws Exception {
    Settings settings = load(name);
    WatchdogSettings.read(settings);
    ReplicaContext context =
        new ReplicaContext().settings(settings).service(new TallyService()).conclude();
    context.eventLog.close();
    String events = Files.readString(directory.resolve("events.jsonl"));
    for (Setting setting : Setting.values()) {
      int told = events.split(setting.key() + " has no effect: ", -1).length - 1;
      assertEquals(setting.hasEffect() ? 0 : 1, told, setting + ": " + events);
    }
  }

  @Test
  void shouldKeepTheDefaultsOfTheFirstRelease() throws Exception {
    Settings released = load("released-defaults");
    for (Setting setting : Setting.values()) {
      boolean isFree = FREE.contains(setting) || !released.isGiven(setting);
      assertTrue(isFree || released.get(setting).equals(setting.defaultValue()), setting.key());
    }
  }

  @Test
  void shouldNotWarnAboutCurrentSettings() throws Exception {
    assertEquals(0, load("released-others").inEffect().warnings().size());
  }
}
