package io.hotpair.benchmarks;

import io.hotpair.benchmarks.rig.SaturationRig;
import io.hotpair.benchmarks.rig.SteadyRig;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.GatewaySystem;
import io.hotpair.engine.session.SessionName;
import java.util.List;
import java.util.Objects;
import picocli.CommandLine.Option;

/** Options of the closed loop that measures the saturated rate. */
final class SaturationArguments {
  /** Saturated cores leave the JIT compilers little time. The warm-up ends once they are quiet. */
  static final double MAX_WARM_UP_S = 180;

  @Option(
      names = "--sessions",
      split = ",",
      paramLabel = "COUNT",
      description =
          "Numbers of sessions for the saturated rate. Default: 1,16, or 1 with --measure threads.")
  private List<Integer> sessions;

  @Option(
      names = "--in-flight",
      paramLabel = "COUNT",
      description =
          "Unanswered operations of all sessions, for the saturated rate. Default: ${DEFAULT-VALUE}.",
      defaultValue = "4096")
  private int inFlight;

  @Option(
      names = "--traders",
      paramLabel = "COUNT",
      description =
          "For the saturated rate, send the load through a gateway with this many users, instead of --sessions."
              + " Not with --headline, --orders or --peer.")
  private Integer traders;

  @Option(
      names = "--polled",
      paramLabel = "COUNT",
      description =
          "For the saturated rate, send the load from this many sessions on one polled driver, instead of --sessions."
              + " Not with --traders, --headline, --orders or --peer.")
  private Integer polled;

  /** Returns the systems as the load reaches them. */
  List<BenchSystem> reached(List<BenchSystem> systems) {
    if (traders != null && (traders < 1 || traders > SessionName.MAX_NAMES)) {
      throw new IllegalArgumentException("--traders must be from 1 to " + SessionName.MAX_NAMES);
    }
    if (polled != null && (polled < 1 || polled > SessionName.MAX_NAMES)) {
      throw new IllegalArgumentException("--polled must be from 1 to " + SessionName.MAX_NAMES);
    }
    return traders == null
        ? systems
        : systems.stream().<BenchSystem>map(system -> GatewaySystem.of(system, traders)).toList();
  }

  /** Returns the rig. With {@code timesThreads}, the default is one session. */
  SteadyRig rig(LoadArguments load, int systems, boolean timesThreads) {
    if (traders != null && polled != null) {
      throw new IllegalArgumentException("give either --traders or --polled");
    }
    boolean isCrowd = traders != null || polled != null;
    if (isCrowd && load.isHeadline()) {
      throw new IllegalArgumentException(
          (polled == null ? "--traders" : "--polled")
              + " cannot run the headline workload. Omit --headline and --orders");
    }
    List<Integer> usual = timesThreads ? List.of(1) : List.of(1, 16);
    List<Integer> counts = isCrowd ? List.of(1) : Objects.requireNonNullElse(sessions, usual);
    return new SaturationRig(
        load.options(systems * counts.size(), MAX_WARM_UP_S),
        counts,
        inFlight,
        Objects.requireNonNullElse(polled, 0),
        timesThreads);
  }
}
