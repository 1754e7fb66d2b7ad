package io.hotpair.engine.operator.commands;

import io.hotpair.engine.internal.operator.DecisionRequests;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/** Tells the running watchdog that all directories were rolled back, which it cannot detect. */
@Command(
    name = "declare-rollback",
    description = {
      "Declares that all directories were replaced with older copies, such as volume snapshots. The service, clients and feeds then learn that later operations are LOST.",
      "Start the watchdog, run this command on its host with its settings, and then start the nodes."
    })
public final class DeclareRollbackCommand extends DecisionCommand {
  @Override
  DecisionRequests requests(Path directory) {
    return DecisionRequests.ofRollbacks(directory);
  }
}
