package io.hotpair.engine.cli;

import io.hotpair.engine.internal.operator.OperatorRequests;
import io.hotpair.engine.process.CommandException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Frees a host of primaries, before a reboot or an upgrade. */
@Command(
    name = "drain",
    description = {
      "Has other hosts carry all components whose primary is on a host, and keeps it free until its"
          + " node is started anew: before a reboot or an upgrade.",
      "Run it where the watchdog runs, with --system. Nothing is lost, whatever happens meanwhile."
    })
final class DrainCommand extends WatchdogRequestCommand {
  @Parameters(paramLabel = "HOST", description = "One of the system's hosts.")
  private String drained;

  @Option(names = "--end", description = "The host may carry primaries again, without a new start.")
  private boolean isEnd;

  @Override
  String ask(int seconds) {
    options.system().componentsOn(drained);
    Path directory = options.watchdogDirectory();
    if (!Files.isDirectory(directory)) {
      throw new CommandException(
          "no watchdog has run with " + directory + ": drain where the watchdog runs");
    }
    String text = isEnd ? OperatorRequests.END + drained : drained;
    return OperatorRequests.ofDrains(directory).ask("drained", text, seconds);
  }
}
