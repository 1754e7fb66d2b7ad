package io.hotpair.engine.lab.commands;

import io.hotpair.engine.lab.harness.load.SenderOrder;
import io.hotpair.engine.process.loading.ServiceKind;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Option;

/** The option that keeps the order of operations across senders. */
final class OrderOption {
  @Option(
      names = "--strict-order",
      description =
          "Keep the order of the operations across senders. Each change of sender then waits for all answers. Default: only if a trial run of the service throws or closes a session.")
  private boolean isGiven;

  /** Returns whether the order must be strict, and tells the user if that limits the rate. */
  boolean isStrictFor(ServiceKind service, Optional<Path> file, long count, Consumer<String> out) {
    Optional<String> why =
        isGiven ? Optional.of("of --strict-order") : SenderOrder.whyStrict(service, file, count);
    why.ifPresent(reason ->
        out.accept(
            "each change of sender waits for all answers, which limits the rate and counts as latency, because "
                + reason));
    return why.isPresent();
  }
}
