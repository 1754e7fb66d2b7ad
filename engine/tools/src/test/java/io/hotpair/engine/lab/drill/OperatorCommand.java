package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.lab.harness.ChildProcess;
import io.hotpair.engine.lab.harness.Site;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs {@code hotpair promote} or {@code accept} as a process without a terminal. */
final class OperatorCommand {
  private record Result(int exitCode, String output) {}

  private OperatorCommand() {}

  /** Runs the command, checks its exit code, and returns its output. */
  static String run(ProcessPair pair, int exitCode, String... arguments)
      throws IOException, InterruptedException {
    Result result = execute(pair, arguments);
    assertEquals(exitCode, result.exitCode(), result.output());
    return result.output();
  }

  /**
   * Like {@link #run}, for a watchdog whose takeover is blocked. Such a watchdog counts a node as
   * running only while the node answers its polls, so a pause hides the node. The command is
   * repeated only if it changed nothing and the takeover is still blocked.
   */
  static String repeatUntil(ProcessPair pair, int exitCode, String expected, String... arguments)
      throws IOException, InterruptedException {
    long startNs = System.nanoTime();
    while (true) {
      Result result = execute(pair, arguments);
      if (result.output().contains(expected)) {
        assertEquals(exitCode, result.exitCode(), result.output());
        return result.output();
      }
      assertEquals(1, result.exitCode(), result.output());
      assertTrue(result.output().contains("PROMISES_MISSING"), result.output());
      assertTrue(System.nanoTime() - startNs < ProcessPair.TIMEOUT_NS, "timed out: " + result);
    }
  }

  private static Result execute(ProcessPair pair, String... arguments)
      throws IOException, InterruptedException {
    Path directory = pair.directoryOf(Site.WATCHDOG);
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--wait", "60", "--set", Setting.DIR.key() + "=" + directory));
    Path file = Files.createTempFile(pair.site().directory(), arguments[0], ".out");
    ChildProcess process =
        ChildProcess.start(arguments[0], pair.site().testbed().command(Site.WATCHDOG, all), file);
    try {
      assertTrue(process.awaitEnd(120_000), "the command ends");
      return new Result(process.exitCode(), Files.readString(file));
    } finally {
      process.kill();
    }
  }

  /** Returns the version that an unconfirmed run suggests for {@code --yes}. */
  static String versionToConfirm(String output, String nodeOption) {
    Matcher options = Pattern.compile(nodeOption + " --yes (\\S+)").matcher(output);
    assertTrue(options.find(), output);
    return options.group(1);
  }
}
