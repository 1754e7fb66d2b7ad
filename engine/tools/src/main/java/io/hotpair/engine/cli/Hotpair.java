package io.hotpair.engine.cli;

import io.hotpair.engine.command.BuildVersion;
import io.hotpair.engine.command.OneLineErrors;
import io.hotpair.engine.events.QueuedOutput;
import io.hotpair.engine.lab.commands.CheckCommand;
import io.hotpair.engine.lab.commands.DevCommand;
import io.hotpair.engine.lab.commands.DrillCommand;
import io.hotpair.engine.lab.commands.LoadCommand;
import io.hotpair.engine.lab.commands.MatrixCommand;
import io.hotpair.engine.lab.commands.SimulateCommand;
import io.hotpair.engine.lab.commands.SoakCommand;
import io.hotpair.engine.lab.commands.TrialCommand;
import io.hotpair.engine.operator.commands.AcceptCommand;
import io.hotpair.engine.operator.commands.AcceptLossCommand;
import io.hotpair.engine.operator.commands.AcceptReplayCommand;
import io.hotpair.engine.operator.commands.BackupCommand;
import io.hotpair.engine.operator.commands.ConsoleCommand;
import io.hotpair.engine.operator.commands.DeclareRollbackCommand;
import io.hotpair.engine.operator.commands.DrainCommand;
import io.hotpair.engine.operator.commands.FeedCommand;
import io.hotpair.engine.operator.commands.FollowCommand;
import io.hotpair.engine.operator.commands.GatewayCommand;
import io.hotpair.engine.operator.commands.KeyCommand;
import io.hotpair.engine.operator.commands.MoveCommand;
import io.hotpair.engine.operator.commands.NodeCommand;
import io.hotpair.engine.operator.commands.PlanCommand;
import io.hotpair.engine.operator.commands.PromoteCommand;
import io.hotpair.engine.operator.commands.RestoreCommand;
import io.hotpair.engine.operator.commands.ResumeCommand;
import io.hotpair.engine.operator.commands.RulesCommand;
import io.hotpair.engine.operator.commands.SettingsCommand;
import io.hotpair.engine.operator.commands.ShadowCommand;
import io.hotpair.engine.operator.commands.SkipCommand;
import io.hotpair.engine.operator.commands.SnapshotCommand;
import io.hotpair.engine.operator.commands.StatusCommand;
import io.hotpair.engine.operator.commands.SwitchCommand;
import io.hotpair.engine.operator.commands.WatchdogCommand;
import io.hotpair.engine.operator.commands.WireCommand;
import io.hotpair.engine.operator.doctor.DoctorCommand;
import io.hotpair.engine.operator.inspect.JournalCommand;
import io.hotpair.engine.process.server.CompilerPriority;
import io.hotpair.engine.process.server.OutOfMemoryExit;
import io.hotpair.engine.process.server.SoftHeapLimit;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The entry point of the {@code hotpair} command. */
@Command(
    name = "hotpair",
    header = {
      "Where to start:",
      "  hotpair drill    Watch a failover under load, and verify every answer.",
      "  hotpair dev      Run your own service on a local cluster (docs/tutorial.md).",
      ""
    },
    description =
        "Runs a deterministic service as a replicated state machine, with a hot standby and"
            + " automatic failover.",
    footer = "%nRun 'hotpair COMMAND --help' for a command's options.",
    mixinStandardHelpOptions = true,
    versionProvider = BuildVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      DrillCommand.class,
      DevCommand.class,
      CheckCommand.class,
      MatrixCommand.class,
      SoakCommand.class,
      NodeCommand.class,
      WatchdogCommand.class,
      GatewayCommand.class,
      FeedCommand.class,
      LoadCommand.class,
      FollowCommand.class,
      StatusCommand.class,
      ConsoleCommand.class,
      ShadowCommand.class,
      SnapshotCommand.class,
      BackupCommand.class,
      RestoreCommand.class,
      MoveCommand.class,
      SwitchCommand.class,
      PromoteCommand.class,
      AcceptCommand.class,
      DrainCommand.class,
      RulesCommand.class,
      ResumeCommand.class,
      WireCommand.class,
      SkipCommand.class,
      AcceptLossCommand.class,
      AcceptReplayCommand.class,
      DeclareRollbackCommand.class,
      PlanCommand.class,
      JournalCommand.class,
      SimulateCommand.class,
      KeyCommand.class,
      DoctorCommand.class,
      SettingsCommand.class,
      CacheCommand.class
    })
public final class Hotpair {

  private static final Set<String> LATENCY_SENSITIVE =
      Set.of("node", "watchdog", "gateway", "feed", "load");

  /** Commands that must not wait for the reader of their log. */
  private static final Set<String> SERVING =
      Set.of("node", "watchdog", "gateway", "feed", "console");

  /** Commands that print JSON or CSV, which the logging of a user's service must not corrupt. */
  private static final Set<String> PRINTING_DATA = Set.of("doctor", "follow", "journal", "load");

  private Hotpair() {}

  /** A root command without subcommands. */
  @Command(name = "hotpair", mixinStandardHelpOptions = true, versionProvider = BuildVersion.class)
  private static final class Bare {}

  /**
   * Runs a command and exits the process. The exit code is 0 on success, 1 on failure, and 2 if an
   * option or a setting is invalid.
   */
  public static void main(String[] arguments) {
    if (arguments.length > 0 && LATENCY_SENSITIVE.contains(arguments[0])) {
      CompilerPriority.lower();
    }
    if (arguments.length > 0 && SERVING.contains(arguments[0])) {
      QueuedOutput.replaceStandardStreams();
      SoftHeapLimit.follow();
    } else {
      // Notices bypass the command's writers. An ASCII locale would garble their paths.
      System.setErr(new PrintStream(System.err, true, StandardCharsets.UTF_8));
    }
    PrintWriter out = new PrintWriter(System.out, false, StandardCharsets.UTF_8);
    if (arguments.length > 0 && PRINTING_DATA.contains(arguments[0])) {
      System.setOut(System.err);
    }
    PrintWriter err = new PrintWriter(System.err, true, StandardCharsets.UTF_8);
    OutOfMemoryExit exit = new OutOfMemoryExit();
    try {
      System.exit(execute(out, err, arguments));
    } catch (Throwable e) {
      // Other threads would keep the JVM alive without this one.
      try {
        if (!OutOfMemoryExit.isCauseOf(e)) {
          e.printStackTrace(err);
          System.exit(CommandLine.ExitCode.SOFTWARE);
        }
      } finally {
        exit.now();
      }
    }
  }

  /**
   * Returns the parser for all commands. The command reference in the manual is generated from this
   * parser.
   */
  public static CommandLine commandLine() {
    CommandLine command = new CommandLine(new Hotpair());
    CommandGroups.install(command);
    return command;
  }

  /**
   * Returns a parser with only the named command, because building all of them takes half a second.
   */
  private static CommandLine commandLineFor(String... arguments) {
    String first = arguments.length > 0 ? arguments[0] : "";
    if (arguments.length == 1 && (first.equals("--version") || first.equals("-V"))) {
      return new CommandLine(new Bare());
    }
    Class<?> type =
        switch (first) {
          case "node" -> NodeCommand.class;
          case "watchdog" -> WatchdogCommand.class;
          case "status" -> StatusCommand.class;
          case "trial" -> TrialCommand.class;
          default -> null;
        };
    return type == null ? commandLine() : new CommandLine(new Bare()).addSubcommand(type);
  }

  /** Runs a command and returns its exit code. Each error is printed as one line. */
  public static int execute(PrintWriter out, PrintWriter err, String... arguments) {
    CommandLine command =
        OneLineErrors.install(commandLineFor(arguments))
            .setOut(out)
            .setErr(err)
            .setCaseInsensitiveEnumValuesAllowed(true);
    try {
      return command.execute(arguments);
    } catch (OutOfMemoryError | LinkageError e) {
      return OneLineErrors.onError(e, command);
    } finally {
      out.flush();
    }
  }
}
