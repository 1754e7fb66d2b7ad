package io.hotpair.engine.operator.commands;

import io.hotpair.engine.internal.operator.OperatorRequests;
import io.hotpair.engine.process.CommandException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Moves all primaries away from a host before a reboot or an upgrade. */
@Command(
    name = "drain",
    description = {
      "Switches all of a system's primaries away from a host. Use it before a reboot or an upgrade."
          + " The host gets no primary until its node is restarted.",
      "Run it on the watchdog's host, with --system. No committed operation is lost, even if a"
          + " process fails meanwhile."
    })
public final class DrainCommand extends WatchdogRequestCommand {
  @Parameters(paramLabel = "HOST", description = "The host to drain.")
  private String drained;

  @Option(names = "--end", description = "End the drain without restarting the host's node.")
  private boolean isEnd;

  @Override
  String ask(int seconds) {
    options.system().componentsOn(drained);
    Path directory = options.watchdogDirectory();
    if (!Files.isDirectory(directory)) {
      throw new CommandException(
          "no watchdog has run with " + directory + ". Run this command on the watchdog's host");
    }
    String text = isEnd ? OperatorRequests.END + drained : drained;
    return OperatorRequests.ofDrains(directory).ask("drained", text, seconds);
  }
}
