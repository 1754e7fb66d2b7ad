package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.lab.harness.Site;
import io.hotpair.testing.Program;
import io.hotpair.testing.Program.Result;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs {@code hotpair promote} as a process without a terminal. */
final class OperatorCommand {

  private OperatorCommand() {}

  /** Runs the command, checks its exit code, and returns its output. */
  static String run(ProcessPair pair, int exitCode, String... arguments) {
    Result result = execute(pair, arguments);
    assertEquals(exitCode, result.exitCode(), result.out());
    return result.out();
  }

  private static Result execute(ProcessPair pair, String... arguments) {
    Path directory = pair.directoryOf(Site.WATCHDOG);
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--wait", "60", "--set", Setting.DIR.key() + "=" + directory));
    Program program = Program.of(pair.site().testbed().command(Site.WATCHDOG, all));
    program.builder().redirectErrorStream(true);
    return program.within(Duration.ofMinutes(2)).run();
  }

  /** Returns the version that an unconfirmed run suggests for {@code --yes}. */
  static String versionToConfirm(String output, String nodeOption) {
    Matcher options = Pattern.compile(nodeOption + " --yes (\\S+)").matcher(output);
    assertTrue(options.find(), output);
    return options.group(1);
  }
}
