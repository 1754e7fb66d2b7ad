package io.hotpair.engine.replica;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Integration tests run without the optimizing compiler, which keeps a whole warm-up short. */
class WarmUpIT {
  @TempDir private Path directory;

  @Test
  void shouldWarmUpAClientWithoutARunningCluster() {
    Settings settings =
        Settings.defaults()
            .with(Setting.THREADS, "dedicated")
            .with(Setting.KEY_FILE, directory.resolve("never read"));
    assertTrue(WarmUp.client(settings, Duration.ofMinutes(8)));
  }
}
