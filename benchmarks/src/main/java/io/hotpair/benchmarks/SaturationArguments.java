package io.hotpair.benchmarks;

import io.hotpair.benchmarks.rig.SaturationRig;
import io.hotpair.benchmarks.rig.SteadyRig;
import java.util.List;
import picocli.CommandLine.Option;

/** Options of the closed loop that measures the saturated rate. */
final class SaturationArguments {
  @Option(
      names = "--sessions",
      split = ",",
      paramLabel = "COUNT",
      description = "Numbers of sessions for the saturated rate. Default: ${DEFAULT-VALUE}.",
      defaultValue = "1,16")
  private List<Integer> sessions;

  @Option(
      names = "--in-flight",
      paramLabel = "COUNT",
      description =
          "Unanswered operations of all sessions, for the saturated rate. Default: ${DEFAULT-VALUE}.",
      defaultValue = "4096")
  private int inFlight;

  SteadyRig rig(LoadArguments load, int systems) {
    return new SaturationRig(load.options(systems * sessions.size()), sessions, inFlight);
  }
}
