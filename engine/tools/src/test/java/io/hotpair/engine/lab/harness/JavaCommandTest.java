package io.hotpair.engine.lab.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.testing.Program;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class JavaCommandTest {
  /** Aeron's media driver runs several such loops in each of a node's duty cycles. */
  @Test
  void shouldHaveNodesAllocateNothingInLoopsOverLists() {
    List<String> loop =
        List.of("-cp", System.getProperty("java.class.path"), ListLoop.class.getName());
    String said = Program.of(Program.JAVA, JavaCommand.OF_NODES, loop).expect(0);
    assertEquals("0", said.strip(), "bytes a loop");
  }

  /** The script chooses a node's maximum heap by the host's memory. */
  @Test
  void shouldStartNodesAsTheScriptDoes(@TempDir Path home) throws IOException {
    Files.copy(TestFiles.HOME.resolve("hotpair"), home.resolve("hotpair"));
    Files.createFile(home.resolve("java-options"));
    Files.createFile(Files.createDirectory(home.resolve("lib")).resolve("hotpair-tools-1.jar"));
    Files.writeString(home.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");
    Files.createSymbolicLink(
        home.resolve("lib/server"), JavaCommand.JAVA_HOME.resolve("lib/server"));
    Path java = Files.createDirectory(home.resolve("bin")).resolve("java");
    assertTrue(
        Files.writeString(java, "#!/bin/sh\nprintf '%s\\n' \"$@\"\n").toFile().setExecutable(true));

    String passed =
        Program.of("bash", home.resolve("hotpair"), "node").env("JAVA_HOME", home).expect(0);

    assertTrue(
        comparable(passed.lines()).containsAll(comparable(JavaCommand.OF_NODES.stream())), passed);
  }

  private static List<String> comparable(Stream<String> options) {
    return options.map(option -> option.replaceFirst("^-Xmx[0-9]+[mg]$", "-Xmx")).toList();
  }
}
