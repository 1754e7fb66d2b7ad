package io.hotpair.engine.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.lab.harness.JavaCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.stream.Stream;

/** The result of a command that was run in the test's process. */
public record CommandRun(int exitCode, String out, String err) {
  public static CommandRun of(String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode = Hotpair.execute(new PrintWriter(out), new PrintWriter(err), arguments);
    return new CommandRun(exitCode, out.toString(), err.toString());
  }

  public static CommandRun of(List<String> command, String... options) {
    return of(Stream.concat(command.stream(), Stream.of(options)).toArray(String[]::new));
  }

  /** Returns the command line that starts {@code hotpair} as a process instead. */
  public static List<String> launcher() {
    return JavaCommand.of(List.of(), JavaCommand.MAIN_CLASS, List.of());
  }

  /** Checks for a one-line error that contains all the given parts. */
  public static void assertRefused(int exitCode, CommandRun run, String... parts) {
    assertEquals(exitCode, run.exitCode(), run.err());
    assertEquals(1, run.err().lines().count(), run.err());
    for (String part : parts) {
      assertTrue(run.err().contains(part), "'" + part + "' in: " + run.err());
    }
  }
}
