package io.hotpair.engine.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.config.SettingsException;
import io.hotpair.samples.TallyService;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks that a node accepts exactly the ranges that the manual documents. */
class SettingRangesTest {
  private static final Pattern RANGE = Pattern.compile("\\b([0-9]+) to ([0-9]+)\\b");

  @TempDir private Path directory;

  @Test
  void shouldAcceptExactlyTheDocumentedRanges() {

    for (Setting setting :
        List.of(Setting.OPERATION_MAX_LENGTH, Setting.MTU, Setting.CLIENTS_MAX)) {
      Matcher range = RANGE.matcher(setting.allowedValues());
      assertTrue(range.find(), setting.allowedValues());
      long least = Long.parseLong(range.group(1));
      long most = Long.parseLong(range.group(2));
      conclude(setting, least);
      conclude(setting, most);
      refuse(setting, least - 1);
      refuse(setting, most + 1);
    }
  }

  @Test
  void shouldNameBothSettingsAndTheMemoryThatTheyNeed() {
    Settings settings = settings().with(Setting.RING_SIZE, 1 << 20);
    SettingsException refused =
        assertThrows(
            SettingsException.class,
            () -> conclude(settings.with(Setting.OPERATION_MAX_LENGTH, 1 << 20)));
    for (String part :
        List.of(
            "hotpair.operation.max.length = '1048576'",
            "hotpair.ring.size = 1048576",
            "need 1048577 MiB",
            "-XX:MaxDirectMemorySize=1048833m")) {
      assertTrue(refused.getMessage().contains(part), refused.getMessage());
    }
    assertEquals(0, directory.toFile().list().length, "it leaves no trace");
  }

  /** The ring is off-heap, and its number of slots adapts to the available memory. */
  @Test
  void shouldAcceptTheLongestOperationsWithoutAnotherSetting() {
    conclude(
        Settings.defaults()
            .with(Setting.DIR, directory)
            .with(Setting.OPERATION_MAX_LENGTH, 1 << 20));
  }

  @Test
  void shouldNameASettingThatMustBeAPowerOfTwo() {
    refuse(Setting.SESSION_WINDOW, 5000);
    refuse(Setting.RING_SIZE, 5000);
  }

  private void refuse(Setting setting, long value) {
    SettingsException refused =
        assertThrows(SettingsException.class, () -> conclude(setting, value), setting.key());
    assertTrue(refused.getMessage().startsWith(setting.key()), refused.getMessage());
  }

  private void conclude(Setting setting, long value) {
    conclude(settings().with(setting, value));
  }

  private static void conclude(Settings settings) {
    new ReplicaContext().settings(settings).service(new TallyService()).conclude();
  }

  private Settings settings() {
    return Settings.defaults().with(Setting.DIR, directory).with(Setting.RING_SIZE, 64);
  }
}
