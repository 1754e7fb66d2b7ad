package io.hotpair.engine.operator.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.lab.harness.JavaCommand;
import io.hotpair.engine.process.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A full collection takes longer than the failure-detection timeout. */
class StartupCollectionIT {
  @TempDir private Path directory;

  @Test
  void shouldCollectOnlyBeforeANodeHasStarted() throws IOException {
    List<String> arguments =
        List.of(
            "node",
            "--set=hotpair.service=orderbook",
            "--set=hotpair.node.id=0",
            "--set=hotpair.dir=" + directory,
            "--set=hotpair.port.base=" + FreePorts.findBase());
    Process node =
        new ProcessBuilder(JavaCommand.of(List.of("-Xlog:gc"), JavaCommand.MAIN_CLASS, arguments))
            .redirectErrorStream(true)
            .start();
    List<String> steps = new ArrayList<>();
    try (BufferedReader output = node.inputReader(StandardCharsets.UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        if (line.contains("System.gc()")) {
          steps.add("collection");
        } else if (line.contains("service orderbook")) {
          steps.add("start");
          node.toHandle().destroy(); // unlike Process.destroy, it leaves the output open
        }
      }
    } finally {
      node.destroyForcibly();
    }

    assertEquals(List.of("collection", "start"), steps);
  }
}
