package io.hotpair.engine.internal.launch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Settings;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotSettingsTest {
  @ParameterizedTest
  @CsvSource({
    "3, hotpair.threads, shared, 25",
    "4, hotpair.threads, shared, 100",
    "4, hotpair.threads, dedicated, 25",
    "5, hotpair.threads, dedicated, 100",
    "6, hotpair.cpu.sender, 1, 25",
    "32, hotpair.snapshot.cpu.percent, 25, 25"
  })
  void shouldPaceSnapshotsUnlessCoresAreSpare(
      int processors, String key, String value, int percent) {
    Settings settings = Settings.defaults().withWritten(key, value);

    assertEquals(percent, SnapshotSettings.cpuPercent(settings, processors));
  }
}
