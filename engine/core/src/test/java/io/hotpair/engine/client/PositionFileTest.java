package io.hotpair.engine.client;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PositionFileTest {
  @TempDir Path directory;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\u00ff\u00fe",
        "9223372036854775808 0000000000000000001 trades",
        "0000000000000000001 9999999999999999999 trades"
      })
  void shouldNameAFileThatHoldsNoPosition(String text) throws IOException {
    Path file = Files.writeString(directory.resolve("position"), text, StandardCharsets.ISO_8859_1);

    String message =
        assertThrows(IllegalArgumentException.class, () -> new PositionFile(file, "trades"))
            .getMessage();

    assertTrue(message.startsWith(file + " is not a subscriber's position file"), message);
  }
}
