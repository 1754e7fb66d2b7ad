package io.hotpair.engine.cli;

import io.hotpair.engine.tools.JournalCommand;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command {@code hotpair}. */
@Command(
    name = "hotpair",
    description = "Keeps a trading engine alive: two hot replicas and a watchdog.",
    mixinStandardHelpOptions = true,
    version = "hotpair 0.1.0",
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      DrillCommand.class,
      CheckCommand.class,
      MatrixCommand.class,
      SoakCommand.class,
      NodeCommand.class,
      WatchdogCommand.class,
      LoadCommand.class,
      FollowCommand.class,
      StatusCommand.class,
      ConsoleCommand.class,
      ShadowCommand.class,
      SnapshotCommand.class,
      MoveCommand.class,
      DrainCommand.class,
      RulesCommand.class,
      WireCommand.class,
      SkipCommand.class,
      PlanCommand.class,
      JournalCommand.class,
      SimulateCommand.class,
      KeyCommand.class,
      SettingsCommand.class
    })
public final class Hotpair {
  private static final Set<String> SERVING = Set.of("node", "watchdog", "trial");

  private Hotpair() {}

  /**
   * The same with the processes that others wait for only: to read the options of all commands
   * would hold them up.
   */
  @Command(
      name = "hotpair",
      subcommands = {NodeCommand.class, WatchdogCommand.class, TrialCommand.class})
  private static final class Serving {}

  /**
   * Runs a command and ends the process with its exit code: 0 if all is well, 1 if something
   * failed, 2 if an option or a setting is wrong.
   */
  public static void main(String[] arguments) {
    System.exit(
        execute(
            new PrintWriter(System.out, false, StandardCharsets.UTF_8),
            new PrintWriter(System.err, true, StandardCharsets.UTF_8),
            arguments));
  }

  /** Runs a command; returns its exit code. Errors are one line each. */
  static int execute(PrintWriter out, PrintWriter err, String... arguments) {
    boolean isServing = arguments.length > 0 && SERVING.contains(arguments[0]);
    CommandLine command =
        new CommandLine(isServing ? new Serving() : new Hotpair())
            .setOut(out)
            .setErr(err)
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setParameterExceptionHandler(OneLineErrors::onWrongParameter)
            .setExecutionExceptionHandler(OneLineErrors::onFailure);
    try {
      return command.execute(arguments);
    } catch (OutOfMemoryError | LinkageError e) {
      return OneLineErrors.onError(e, command);
    } finally {
      out.flush();
    }
  }
}
