package io.hotpair.benchmarks;

import io.hotpair.engine.command.BuildVersion;
import io.hotpair.engine.command.OneLineErrors;
import io.hotpair.engine.config.SettingsException;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The command {@code hotpair bench}. */
@Command(
    name = "hotpair bench",
    description =
        "Measures Hotpair's performance on this machine or on your hosts, and compares it with other systems.",
    mixinStandardHelpOptions = true,
    versionProvider = BuildVersion.class,
    synopsisSubcommandLabel = "COMMAND",
    subcommands = {
      MicroCommand.class,
      MeterCommand.class,
      RateCommand.Latency.class,
      RateCommand.Floor.class,
      RateCommand.Durability.class,
      RigCommand.Throughput.class,
      RigCommand.Saturation.class,
      RigCommand.Replay.class,
      RateCommand.Embedded.class,
      RateCommand.Futures.class,
      RateCommand.Gateway.class,
      RigCommand.Failover.class,
      RigCommand.Burst.class,
      RigCommand.Idle.class,
      CompareCommand.class,
      HostsCommand.class,
      RateCommand.Cost.class,
      RigCommand.Stages.class,
      RateCommand.Outputs.class,
      RigCommand.Crowd.class,
      RigCommand.Traders.class,
      BackupCommands.Latency.class,
      BackupCommands.LargeState.class,
      SetupsCommand.class,
      ResultsCommand.class,
      ReportCommand.class
    })
public final class Bench {
  private Bench() {}

  /** Runs a command and exits with 0 on success, 1 on failure, or 2 for an invalid option. */
  public static void main(String[] arguments) {
    System.exit(commandLine().execute(arguments));
  }

  static CommandLine commandLine() {
    return OneLineErrors.install(new CommandLine(new Bench()))
        .setCaseInsensitiveEnumValuesAllowed(true)
        .setExecutionExceptionHandler(Bench::onFailure)
        .setExecutionStrategy(parsed -> {
          RateLists.requireUnambiguous(parsed);
          return new CommandLine.RunLast().execute(parsed);
        });
  }

  /**
   * Handles a command's exception. An {@link IllegalArgumentException} is reported as an invalid
   * option.
   */
  static int onFailure(Exception error, CommandLine command, CommandLine.ParseResult parsed) {
    boolean isOption = error instanceof IllegalArgumentException;
    return OneLineErrors.onFailure(
        isOption ? new SettingsException(error.getMessage()) : error, command, parsed);
  }
}
