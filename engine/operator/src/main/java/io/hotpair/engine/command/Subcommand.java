package io.hotpair.engine.command;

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
@Command(mixinStandardHelpOptions = true, versionProvider = BuildVersion.class)
public abstract class Subcommand implements Callable<Integer> {
  @Spec protected CommandSpec spec;

  /**
   * Returns whether a service manager runs this command, and does not restart it after exit code 2.
   */
  protected boolean isServer() {
    return false;
  }

  public final PrintWriter out() {
    return spec.commandLine().getOut();
  }

  public final PrintWriter err() {
    return spec.commandLine().getErr();
  }

  /** Prints in the root locale, and flushes. */
  public final void printf(String format, Object... values) {
    out().printf(Locale.ROOT, format, values).flush();
  }

  /** Prints a line and flushes, so that long-running commands show their output immediately. */
  public final void printLine(Object line) {
    out().println(line);
    out().flush();
  }

  /** Prints a line to standard error, and flushes. */
  public final void printError(String line) {
    err().println(line);
    err().flush();
  }
}
