package io.hotpair.engine.operator.commands;

import io.hotpair.engine.command.SettingsOptions;
import io.hotpair.engine.command.Subcommand;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.process.CommandException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Base class for commands that send a request to the local watchdog and print the response. */
abstract class WatchdogRequestCommand extends Subcommand {
  @Mixin SettingsOptions options;

  @Option(
      names = "--wait",
      paramLabel = "SECONDS",
      description = "Seconds to wait for the watchdog (default: ${DEFAULT-VALUE}).",
      defaultValue = "10")
  private int waitSeconds;

  /** Sends the request and returns the response. Throws if the request was not executed. */
  abstract String ask(int seconds);

  @Override
  public final Integer call() {
    out().println(ask(waitSeconds));
    return 0;
  }

  /**
   * Returns the watchdog's directory for the given component. The component is null for a single
   * cluster.
   */
  final Path directoryOf(String component) {
    Path directory = Path.of(options.watchdogSettings(component).get(Setting.DIR));
    if (!Files.exists(directory.resolve("register"))) {
      throw new CommandException(
          directory
              + " has no register. Run this on the watchdog's host, with the watchdog's settings");
    }
    return directory;
  }
}
