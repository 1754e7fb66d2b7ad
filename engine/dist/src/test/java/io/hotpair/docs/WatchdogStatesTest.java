package io.hotpair.docs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.watchdog.status.WatchdogState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that the manual's table of watchdog states matches the code. */
class WatchdogStatesTest {
  private static final Path HOME = Path.of(System.getProperty("hotpair.home", ".."));

  @Test
  void shouldDocumentEveryStateAndTransition() throws IOException {
    List<String> documented =
        Files.readAllLines(HOME.resolve("docs/internals/protocol.md")).stream()
            .dropWhile(line -> !line.startsWith("| State | Role |"))
            .skip(2)
            .takeWhile(line -> line.startsWith("|"))
            .map(line -> line.replace("`", "").split(" ?\\| ?", -1))
            .map(cell -> String.join("; ", cell[1], cell[2], cell[4].split(":", 2)[0], cell[5]))
            .toList();
    assertEquals(
        Stream.of(WatchdogState.values()).map(WatchdogStatesTest::row).toList(), documented);
  }

  private static String row(WatchdogState state) {
    String role = state.isActive() ? "active" : "standby";
    String wait = state.isBlocked() ? "blocked" : "none";
    return String.join(
        "; ",
        state.name(),
        state == WatchdogState.STARTING ? "none" : role,
        state.hasDeadline() ? "deadline" : wait,
        state.successors().stream().map(Enum::name).collect(Collectors.joining(", ")));
  }
}
