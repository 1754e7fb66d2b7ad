package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DrainsTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(strings = {"\0\0\0\0", "a=3", "a/risk=x", "a/risk=\\uzz", "\u00ff/risk=3"})
  void shouldNameACorruptFileAndTheRemedy(String text) throws IOException {
    Path file = directory.resolve("drained.properties");
    Files.writeString(file, text, StandardCharsets.ISO_8859_1);

    String message = assertThrows(IOException.class, () -> Drains.of(directory)).getMessage();

    assertTrue(message.startsWith(file + " is corrupt"), message);
    assertTrue(message.contains("Delete the file"), message);
  }
}
