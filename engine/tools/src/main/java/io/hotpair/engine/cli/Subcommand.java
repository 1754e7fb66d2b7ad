package io.hotpair.engine.cli;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command of {@code hotpair}: it has {@code --help}, prints, and returns its exit code. */
@Command(mixinStandardHelpOptions = true)
abstract class Subcommand implements Callable<Integer> {
  @Spec CommandSpec spec;

  final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  /** Prints at once, the same in every locale. */
  final void printf(String format, Object... values) {
    out().printf(Locale.ROOT, format, values).flush();
  }

  /** Prints a line at once, for a command that goes on. */
  final void say(Object line) {
    out().println(line);
    out().flush();
  }
}
