package io.hotpair.engine.cli;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.ServiceKind;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** What is played to a service of the user's own. */
class OperationsOption {
  @Option(
      names = "--operations",
      paramLabel = "FILE",
      description =
          "File of operations for your own service, as written by 'hotpair journal export --format"
              + " operations'. A shorter file is repeated.")
  private Path operations;

  /** The file that is played to any service, as orders are to the order book; none if generated. */
  Optional<Path> anyFileFor(ServiceKind service) {
    return service.recorded(operations);
  }

  /** The file that is played; none if operations are generated. */
  Optional<Path> fileFor(ServiceKind service) {
    boolean isOwn = service.flow() == FlowKind.RECORDED;
    if (!isOwn && operations != null) {
      throw new CommandException(
          "--operations " + operations + " works only with your own service, not with " + service);
    }
    return isOwn ? service.recorded(operations) : Optional.empty();
  }
}
