package io.hotpair.engine.config;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.samples.SettingsSample;
import io.hotpair.transport.channel.Topology;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class TypedSettingsTest {
  @Test
  void shouldBuildWhatAFileWouldGive(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("node.properties");
    SettingsSample.build().toBuilder()
        .watchdogs(List.of("10.0.0.3", "10.0.0.4:20500"))
        .aeronDirectory(Path.of("/dev/shm/hot pair #1"))
        .failureDetectionTimeout(Duration.ofMillis(5))
        .outputRetention(Duration.ofDays(2))
        .set(Setting.PATIENCE_MARGIN, 1.5)
        .set(Setting.VOLUME_SINGLE, true)
        .build()
        .store(file);

    Settings loaded = Settings.load(file);

    assertEquals("0=10.0.0.1,1=10.0.0.2", loaded.get(Setting.NODES));
    assertEquals("10.0.0.3,10.0.0.4:20500", loaded.get(Setting.WATCHDOGS));
    assertEquals("/dev/shm/hot pair #1", loaded.get(Setting.AERON_DIR));
    assertEquals("forced-when-alone", loaded.get(Setting.DURABILITY));
    assertEquals("10000", loaded.get(Setting.SESSION_TIMEOUT_MS));
    assertEquals(Duration.ofMillis(5), loaded.getDuration(Setting.PATIENCE_FLOOR_US));
    assertEquals(48, loaded.getInt(Setting.OUTPUT_LOG_HOURS));
    assertEquals(1.5, loaded.getDouble(Setting.PATIENCE_MARGIN));
    assertTrue(loaded.getBoolean(Setting.VOLUME_SINGLE));
  }

  @Test
  void shouldAcceptStringsAndTypedValuesInAMap() {
    Settings settings =
        Settings.of(
            Map.of(
                "hotpair.node.id",
                "1",
                "hotpair.port.base",
                21_000,
                "hotpair.snapshot.interval.s",
                Duration.ofMinutes(2),
                "hotpair.key.file",
                "",
                "hotpair.retention",
                RetentionPolicy.KEEP));

    assertEquals(1, settings.getInt(Setting.NODE_ID));
    assertEquals(21_000, settings.getInt(Setting.PORT_BASE));
    assertEquals(120, settings.getLong(Setting.SNAPSHOT_INTERVAL_S));
    assertEquals("keep", settings.get(Setting.RETENTION));
  }

  @Test
  void shouldNameTheAllowedValuesOfARefusedSetting() {
    SettingsBuilder builder = Settings.builder();

    assertRefused("a power of two from 1 to 1048576", () -> builder.sessionWindow(1000));
    assertRefused("a multiple of 32 from 512 to 65504", () -> builder.mtu(1500));
    assertRefused("a whole number from 0 to 31", () -> builder.nodeId(32));
    assertRefused("one of shared, dedicated", () -> builder.set(Setting.THREADS, IdlePolicy.SPIN));
    assertRefused("from 0.5 to 1.0", () -> builder.set(Setting.PATIENCE_QUANTILE, Double.NaN));
    assertRefused("is empty", () -> builder.directory(Path.of("")));
    assertRefused("a whole number from", () -> builder.set(Setting.PORT_BASE, Duration.ZERO));
    assertEquals(4096, builder.build().getInt(Setting.SESSION_WINDOW));
  }

  @Test
  void shouldNotRoundOrOverflowADuration() {
    for (Duration duration :
        List.of(
            Duration.ofMinutes(90),
            Duration.ofHours(-1),
            Duration.ofSeconds(Long.MAX_VALUE),
            Duration.ofSeconds(Long.MIN_VALUE))) {
      assertRefused("a whole number of hours", () -> Settings.builder().outputRetention(duration));
    }
  }

  @Test
  void shouldNotSuggestASettingThatOnlySharesTheUnit() {
    assertRefused(
        "there is no setting 'hotpair.register.flush.ms'; 'hotpair settings --all' lists",
        () -> Settings.of(Map.of("hotpair.register.flush.ms", 1)));
  }

  @Test
  void shouldRefuseAnUnknownKeyAndNull() {
    assertRefused("did you mean 'hotpair.node.id'", () -> Settings.of(Map.of("node.id", 1)));
    assertRefused(
        "hotpair.dir is null", () -> Settings.of(Collections.singletonMap("hotpair.dir", null)));
  }

  @Test
  void shouldAllowEveryDefault() {
    for (Setting setting : Setting.values()) {
      String value = setting.defaultValue();
      assertTrue(value.isEmpty() || setting.type().allows(value), setting.key());
    }
  }

  @Test
  void shouldOfferExactlyTheModesThatAreImplemented() {
    assertEquals(SettingType.choice(Topology.Mode.class), Setting.CHANNEL.type());
    assertEquals(SettingType.choice(Durability.class), Setting.DURABILITY.type());
  }

  private static void assertRefused(String expected, Executable change) {
    assertFails(SettingsException.class, change, expected);
  }
}
