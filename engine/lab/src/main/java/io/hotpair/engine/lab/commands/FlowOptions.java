package io.hotpair.engine.lab.commands;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.process.CommandException;
import io.hotpair.engine.process.loading.ServiceKind;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Options that select the input file for any service, including the order book. */
public final class FlowOptions extends OperationsOption {
  @Option(
      names = "--orders",
      paramLabel = "FILE",
      description =
          "File of orders to send: LOBSTER messages or NASDAQ ITCH 5.0, plain, .gz or .zip."
              + " Default: generated orders.")
  private Path orders;

  @Override
  public Optional<Path> fileFor(ServiceKind service) {
    if (orders == null) {
      return super.fileFor(service);
    }
    if (service.flow() == FlowKind.RECORDED) {
      throw new CommandException(
          "--orders "
              + orders
              + " works only with the order book. For "
              + service
              + ", use --operations");
    }
    super.fileFor(service);
    return Optional.of(orders);
  }
}
