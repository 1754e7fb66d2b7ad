package io.hotpair.dist;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks that one systemd unit works on all three hosts, each with only the settings files from
 * docs/deploy.md.
 */
class ConsoleUnitTest {
  private static final Path UNIT =
      TestFiles.HOME.resolve("engine/dist/src/main/systemd/hotpair-console.service");

  @ParameterizedTest
  @ValueSource(strings = {"node.properties", "watchdog.properties"})
  void shouldUseTheSettingsThatTheHostHas(String name, @TempDir Path etc) throws Exception {
    Path settings = Files.createFile(etc.resolve(name));
    String script =
        Files.readAllLines(UNIT).stream()
            .filter(line -> line.matches("(Environment|ExecStart)=.*"))
            .map(line -> line.replace("Environment=", "export ").replace("ExecStart=", ""))
            .collect(Collectors.joining("\n"))
            .replace("$$", "$")
            .replace("/etc/hotpair", etc.toString())
            .replace("/opt/hotpair/hotpair", "echo");

    assertEquals(
        "console --config " + settings + " --listen 127.0.0.1\n",
        Program.of("sh", "-c", script).expect(0));
  }
}
