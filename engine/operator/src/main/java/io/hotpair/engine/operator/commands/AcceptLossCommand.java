package io.hotpair.engine.operator.commands;

import io.hotpair.engine.internal.operator.DecisionRequests;
import java.nio.file.Path;
import picocli.CommandLine.Command;

/** Tells the running watchdog that an operator has taken note of a loss. */
@Command(
    name = "accept-loss",
    description = {
      "Confirms that you know of a power failure that may have lost acknowledged operations (LOSS_UNCONFIRMED). Until then, 'hotpair status --check' fails on every host.",
      "Run it on the host of the active watchdog, with that watchdog's settings. It changes no data."
    })
public final class AcceptLossCommand extends DecisionCommand {
  @Override
  DecisionRequests requests(Path directory) {
    return DecisionRequests.ofLosses(directory);
  }
}
