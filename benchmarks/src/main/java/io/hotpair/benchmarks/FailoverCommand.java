package io.hotpair.benchmarks;

import io.hotpair.benchmarks.system.HotpairSystem;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The gap that a death leaves. */
@Command(
    name = "failover",
    description = "Hits a node at random moments: the gap between answers, step by step.")
final class FailoverCommand extends RigCommand {

  @Mixin private FailoverArguments failover;

  @Option(
      names = "--rate",
      description = "Operations per second. Default: ${DEFAULT-VALUE}.",
      defaultValue = "10000")
  private long rate;

  @Override
  public void run() {
    HotpairSystem hotpair = failover.needsLab() ? load.hotpair().inLab() : load.hotpair();
    measure(List.of(hotpair), failover.rig(load, 1, rate));
  }
}
