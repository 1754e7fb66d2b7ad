package io.hotpair.benchmarks.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.lab.harness.JavaCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OtherBuildTest {
  private final HotpairSystem cluster = HotpairSystem.of(0, CorePlacement.ANY, Map.of());

  @TempDir private Path archive;

  @Test
  void shouldPassOnlyHotpairsArgumentsToTheOtherLauncher() throws IOException {
    Path launcher = Files.createFile(archive.resolve("hotpair"));
    assertTrue(launcher.toFile().setExecutable(true));
    OtherBuild build = OtherBuild.at(archive, cluster);
    assertEquals(build, OtherBuild.at(launcher, cluster));

    List<String> arguments = List.of("node", "--config", "node-0.properties");
    List<String> command =
        build.command(ChildJava.command(List.of(), JavaCommand.MAIN_CLASS, arguments));

    int start = command.indexOf(launcher.toString());
    assertEquals(arguments, command.subList(start + 1, command.size()));
    assertTrue(command.stream().noneMatch(word -> word.startsWith("-X")), command.toString());
  }

  @Test
  void shouldRefuseADirectoryWithoutALauncher() {
    Exception refusal =
        assertThrows(IllegalArgumentException.class, () -> OtherBuild.at(archive, cluster));
    assertTrue(refusal.getMessage().startsWith(archive.resolve("hotpair") + " is not an"));
  }
}
