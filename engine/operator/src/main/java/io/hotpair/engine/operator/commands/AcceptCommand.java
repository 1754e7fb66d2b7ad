package io.hotpair.engine.operator.commands;

import io.hotpair.engine.internal.operator.DecisionRequests;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Tells the running watchdog to accept node directories that were moved, or to accept its own
 * register after the register was moved.
 */
@Command(
    name = "accept",
    description = {
      "Confirms that node directories or the register have moved to another host or "
          + "path. If a directory is an old copy, all operations committed after the copy was"
          + " made are LOST.",
      "Start the nodes first. Then run this command on the host of the blocked "
          + "watchdog, with that watchdog's settings. The command shows what has moved, and "
          + "asks for confirmation."
    })
public final class AcceptCommand extends DecisionCommand {
  @Option(
      names = "--node",
      paramLabel = "NODE",
      split = ",",
      description =
          "The nodes to accept; with --system, their hosts. Default: everything that has moved.")
  private List<String> nodes = List.of();

  @Override
  DecisionRequests requests(Path directory) {
    return DecisionRequests.ofAcceptances(directory);
  }

  @Override
  List<String> nodes() {
    return nodes;
  }
}
