package io.hotpair.engine.operator.shadow;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.cli.CommandRun;
import io.hotpair.engine.lab.harness.JavaCommand;
import io.hotpair.engine.process.FreePorts;
import io.hotpair.testing.Await;
import io.hotpair.testing.TestTimeouts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a shadow next to a cluster of real processes, and kills the primary. */
class ShadowIT {
  @TempDir private Path directory;
  private final int portBase = FreePorts.findBase();
  private final List<Process> processes = new ArrayList<>();

  private String[] with(String name, String... command) {
    List<String> all = new ArrayList<>(List.of(command));
    all.add("--set=hotpair.patience.floor.us=" + TestTimeouts.FAILURE_DETECTION_US);
    all.add("--set=hotpair.port.base=" + portBase);
    all.add("--set=hotpair.dir=" + directory.resolve(name));
    return all.toArray(String[]::new);
  }

  private Process start(String name, String... command) throws IOException {
    Path javaHome = Path.of(System.getProperty("java.home"));
    Process process =
        new ProcessBuilder(JavaCommand.of(javaHome, List.of(), with(name, command)))
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    processes.add(process);
    return process;
  }

  @AfterEach
  void endAll() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  private void load() {
    CommandRun run = CommandRun.of(with("client", "load", "--count=4000", "--rate=2000"));
    assertEquals(0, run.exitCode(), run.toString());
  }

  @Test
  void shouldFollowANodeThroughAFailover() throws Exception {
    start("watchdog", "watchdog", "--create");
    Process first = start("node-0", "node", "--set=hotpair.node.id=0");
    start("node-1", "node", "--set=hotpair.node.id=1");
    load();
    Await.until(
        () -> CommandRun.of(with("watchdog", "status", "--check")), run -> run.exitCode() == 0);
    Process shadow = start("node-1", "shadow", "--end-with-stdin");
    try (CommittedPosition ofFirst = new CommittedPosition(directory.resolve("node-0"))) {
      long before = ofFirst.getAsLong();
      first.destroyForcibly().waitFor();
      load();
      assertTrue(ofFirst.getAsLong() >= before, "what was committed stays so");

      start("node-0", "node", "--set=hotpair.node.id=0");
      Await.until(ofFirst::getAsLong, committed -> committed >= 2 * 4_000);
    }
    shadow.getOutputStream().close();
    String out = new String(shadow.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(0, shadow.waitFor(), out);
    Matcher end = Pattern.compile("up to record ([0-9,]+): nothing differs").matcher(out);
    assertTrue(end.find(), out);
    assertTrue(Long.parseLong(end.group(1).replace(",", "")) > 4_100, out);
  }
}
