package io.hotpair.benchmarks;

import io.hotpair.benchmarks.trace.StageRig;
import io.hotpair.benchmarks.trace.TracedNode;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Where the time goes. */
@Command(
    name = "stages",
    description =
        "Where an operation's time goes: offered, ingress, sequenced, journaled, sent, received,"
            + " acked, applied, answered by primary and by hot node, first heard. Every 16th"
            + " operation is stamped.")
final class StagesCommand extends RigCommand {

  @Option(
      names = "--rate",
      description = "Operations per second. Default: ${DEFAULT-VALUE}.",
      defaultValue = "10000")
  private long rate;

  @Override
  public void run() {
    measure(
        List.of(load.hotpair().withNodes(TracedNode.class)), new StageRig(load.options(1), rate));
  }
}
