package io.hotpair.engine.internal.warmup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.host.KeyFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ScratchSettingsTest {
  @TempDir private Path directory;

  @Test
  void shouldShareNoResourceWithTheRealCluster() throws IOException {
    Settings real =
        Settings.defaults()
            .with(Setting.CLUSTER, "real")
            .with(Setting.NODES, "3=real-a,4=real-b")
            .with(Setting.OBSERVERS, "5=real-c")
            .with(Setting.WATCHDOGS, "real-d, real-e")
            .with(Setting.INTERFACE, "real-a")
            .with(Setting.DIR, "/real")
            .with(Setting.DRIVER, "external")
            .with(Setting.AERON_DIR, "/real/aeron")
            .with(Setting.KEY_FILE, "/real/key")
            .with(Setting.CLIENT_KEYS, "/real/clients")
            .with(Setting.RETENTION_ARCHIVE_DIR, "/real/archive")
            .with(Setting.CPU_SEQUENCER, 1)
            .with(Setting.IDLE, "spin")
            .with(Setting.DURABILITY, "forced")
            .with(Setting.THREADS, "dedicated");

    Settings scratch = ScratchSettings.of(real, directory);

    for (Setting setting : Setting.values()) {
      assertFalse(scratch.get(setting).contains("real"), setting.key());
    }
    assertEquals(
        List.of("unicast", "embedded", "-1", "backoff", "forced", "dedicated", "1408"),
        List.of(
            scratch.get(Setting.CHANNEL),
            scratch.get(Setting.DRIVER),
            scratch.get(Setting.CPU_SEQUENCER),
            scratch.get(Setting.IDLE),
            scratch.get(Setting.DURABILITY),
            scratch.get(Setting.THREADS),
            scratch.get(Setting.MTU)));
    Path key = Path.of(scratch.get(Setting.KEY_FILE));
    assertTrue(key.startsWith(directory), key.toString());
    assertEquals(1, KeyFile.read(key).size());
  }
}
