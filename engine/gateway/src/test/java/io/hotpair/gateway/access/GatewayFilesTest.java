package io.hotpair.gateway.access;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.hotpair.testing.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GatewayFilesTest {
  private final GatewayFiles files = new GatewayFiles();
  @TempDir private Path directory;

  @Test
  void shouldKeepOnlyASecretThatWasDeleted() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "old");
    assertEquals("old", files.readSecret("secret", file).text());
    Files.writeString(file, "new");
    assertEquals("new", files.readSecret("secret", file).text());
    assertEquals("new", files.read("other", file).text());

    Files.delete(file);
    assertEquals("new", files.readSecret("secret", file).text());
    assertNotNull(files.read("other", file).failure());
  }

  @Test
  void shouldNotWaitForANamedPipeASecondTime() throws IOException {
    Path file = Files.writeString(directory.resolve("file"), "first");
    files.read("keystore", file);
    Files.delete(file);
    Program.of("mkfifo", file).expect(0);

    FileContent again =
        assertTimeoutPreemptively(Duration.ofMinutes(1), () -> files.read("keystore", file));
    assertEquals("first", again.text());
  }
}
