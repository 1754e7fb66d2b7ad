package io.hotpair.engine.replica;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Settings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WarmUpTest {
  @TempDir private Path directory;

  @Test
  @Tag("slow")
  void shouldEndAClientsWarmUpAtItsLimitOrOnAnInterrupt() {
    assertFalse(WarmUp.client(Settings.defaults(), Duration.ZERO));
    Thread.currentThread().interrupt();
    assertFalse(WarmUp.client(Settings.defaults()));
    assertTrue(Thread.interrupted());
    assertThrows(
        IllegalArgumentException.class,
        () -> WarmUp.client(Settings.defaults(), Duration.ofSeconds(-1)));
  }

  @Test
  void shouldRemoveOnlyOldScratchDirectories() throws IOException {
    Path own = Files.createDirectory(directory.resolve("own"));
    Path left = Files.createDirectory(directory.resolve("hotpair-warm-up-1"));
    Path kept = Files.createFile(own.resolve("kept"));
    Files.createSymbolicLink(directory.resolve("hotpair-warm-up-2"), own);

    WarmUp.removeLeftBehind(own, Instant.now());
    assertTrue(Files.exists(left));
    WarmUp.removeLeftBehind(own, Instant.now().plus(Duration.ofHours(2)));
    assertFalse(Files.exists(left));
    assertTrue(Files.exists(kept));
  }
}
