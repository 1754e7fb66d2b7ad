package io.hotpair.engine.lab.harness;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class JavaCommandTest {
  /** Aeron's media driver runs several such loops in each of a node's duty cycles. */
  @Test
  void shouldHaveNodesAllocateNothingInLoopsOverLists() throws IOException, InterruptedException {
    Path java = Path.of(System.getProperty("java.home"), "bin", "java");
    List<String> command = new ArrayList<>(List.of(java.toString()));
    command.addAll(JavaCommand.OF_NODES);
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), ListLoop.class.getName()));
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, process.waitFor(), said);
    assertEquals("0", said.strip(), "bytes a loop");
  }

  @Test
  void shouldStartNodesAsTheScriptDoes() throws IOException {
    String script = Files.readString(Path.of(System.getProperty("hotpair.home"), "hotpair"));
    for (String option : JavaCommand.OF_NODES) {
      assertTrue(option.startsWith("-Xmx") || script.contains(option), option);
    }
  }
}
