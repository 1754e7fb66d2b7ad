package io.hotpair.samples;

import io.hotpair.engine.config.DurabilityMode;
import io.hotpair.engine.config.Settings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** The tutorial's example of typed settings. */
public final class SettingsSample {
  private SettingsSample() {}

  public static Settings build() {
    Settings settings =
        Settings.builder()
            .nodes(Map.of(0, "10.0.0.1", 1, "10.0.0.2"))
            .directory(Path.of("/var/lib/hotpair"))
            .durability(DurabilityMode.FORCED_WHEN_ALONE)
            .sessionTimeout(Duration.ofSeconds(10))
            .build();
    return settings;
  }
}
