package io.hotpair.engine.cli;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/**
 * Base class for the subcommands of {@code hotpair}. Provides {@code --help} and output helpers.
 * {@link #call} returns the exit code.
 */
@Command(mixinStandardHelpOptions = true)
abstract class Subcommand implements Callable<Integer> {
  @Spec CommandSpec spec;

  final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  /** Prints in the root locale, and flushes. */
  final void printf(String format, Object... values) {
    out().printf(Locale.ROOT, format, values).flush();
  }

  /** Prints a line and flushes, so that long-running commands show their output immediately. */
  final void printLine(Object line) {
    out().println(line);
    out().flush();
  }
}
