package io.hotpair.engine.lab.commands;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.loading.ServiceKind;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option that selects the operations file for a user's own service. */
class OperationsOption {
  @Option(
      names = "--operations",
      paramLabel = "FILE",
      description =
          "File of operations for your own service, as written by 'hotpair journal export "
              + "--format operations'. If the command needs more operations than the file has, it"
              + " repeats the file.")
  private Path operations;

  /**
   * Returns the input file, and accepts it for a built-in service as well as for a user's own
   * service. The result is empty if operations are generated.
   */
  Optional<Path> anyFileFor(ServiceKind service) {
    return service.recorded(operations);
  }

  /** Returns the input file, or an empty result if operations are generated. */
  Optional<Path> fileFor(ServiceKind service) {
    boolean isOwn = service.flow() == FlowKind.RECORDED;
    if (!isOwn && operations != null) {
      throw new CommandException(
          "--operations " + operations + " works only with your own service, not with " + service);
    }
    return isOwn ? service.recorded(operations) : Optional.empty();
  }
}
