package io.hotpair.engine.operator.commands;

import io.hotpair.engine.internal.operator.DecisionRequests;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Asks the running watchdog for a forced promotion. */
@Command(
    name = "promote",
    description = {
      "Forces a node to become primary when a node that the cluster needs is permanently lost."
          + " Committed operations that only other nodes have are LOST.",
      "Run it on the host of the blocked watchdog, with that watchdog's settings. It shows what"
          + " would be lost, and asks for confirmation. It does nothing unless the watchdog is"
          + " blocked, or you pass --keep-history."
    })
public final class PromoteCommand extends DecisionCommand {
  @Option(
      names = "--node",
      paramLabel = "NODE",
      description =
          "The node to promote; with --system, its host. Default: the running node with the newest"
              + " journal.")
  private String node;

  @Option(
      names = "--keep-history",
      description =
          "Record that you have returned to this side, which is serving, after another side was promoted. Without it, that side's history replaces this one when it returns.")
  private boolean keepsHistory;

  @Override
  DecisionRequests requests(Path directory) {
    if (keepsHistory && node != null) {
      throw new ParameterException(
          spec.commandLine(), "--keep-history keeps the primary. Omit --node");
    }
    return keepsHistory
        ? DecisionRequests.ofKeptHistories(directory)
        : DecisionRequests.ofPromotions(directory);
  }

  @Override
  List<String> nodes() {
    return node == null ? List.of() : List.of(node);
  }
}
