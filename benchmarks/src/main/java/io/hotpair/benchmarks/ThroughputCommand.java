package io.hotpair.benchmarks;

import io.hotpair.benchmarks.rig.Rig;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** The highest rate. */
@Command(
    name = "throughput",
    description = "The highest rate that a pair sustains for --seconds with p99 under a bound.")
final class ThroughputCommand extends RigCommand {

  @Mixin private SearchArguments search;

  @Override
  public void run() {
    Rig rig = search.rig(load, 1);
    measure(List.of(load.hotpair()), rig);
  }
}
