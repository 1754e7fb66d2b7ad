package io.hotpair.engine.internal.client;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PositionFileTest {
  @TempDir Path directory;

  @Test
  void shouldAddTheClusterIdToAFileOfAnEarlierRelease() throws IOException {
    Path file = directory.resolve("position");
    Files.writeString(file, "0000000000000000007 0000000000000000002 trades\n");
    try (PositionFile old = new PositionFile(file, "trades")) {
      assertEquals(List.of(7L, 2L, 0L), List.of(old.number(), old.epoch(), old.clusterId()));
      old.write(8, 3, -5);
    }

    try (PositionFile next = new PositionFile(file, "trades")) {
      assertEquals(List.of(8L, 3L, -5L), List.of(next.number(), next.epoch(), next.clusterId()));
    }
  }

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
        assertFails(IllegalArgumentException.class, () -> new PositionFile(file, "trades"));

    assertTrue(message.startsWith(file + " is not a subscriber's position file"), message);
  }
}
