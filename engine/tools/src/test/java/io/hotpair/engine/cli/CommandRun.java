package io.hotpair.engine.cli;

import java.io.PrintWriter;
import java.io.StringWriter;

/** The result of a command that was run in the test's process. */
public record CommandRun(int exitCode, String out, String err) {
  public static CommandRun of(String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode = Hotpair.execute(new PrintWriter(out), new PrintWriter(err), arguments);
    return new CommandRun(exitCode, out.toString(), err.toString());
  }
}
