package io.hotpair.engine.kernel.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the scripts in the resource directory {@code scenarios}. A script is a series of blocks,
 * separated by blank lines. A block has comments and commands (see {@link Scenario}), a line {@code
 * ----}, and the expected output.
 */
class ScenarioTest {
  private static final String SEPARATOR = "\n----\n";

  static List<Named<Path>> scripts() throws IOException, URISyntaxException {
    try (Stream<Path> files =
        Files.list(Path.of(ScenarioTest.class.getResource("scenarios").toURI()))) {
      return files.sorted().map(file -> Named.of(file.getFileName().toString(), file)).toList();
    }
  }

  @ParameterizedTest
  @MethodSource("scripts")
  void shouldProduceTheScriptedOutput(Path script) throws IOException {
    Scenario scenario = new Scenario();
    for (String block : Files.readString(script).strip().split("\n\n", -1)) {
      String[] parts = block.split(SEPARATOR, 2);
      parts[0].lines().filter(line -> !line.startsWith("#")).forEach(scenario::execute);
      assertEquals(parts[1], scenario.takeOutput(), script.getFileName() + ":\n" + parts[0]);
    }
  }
}
