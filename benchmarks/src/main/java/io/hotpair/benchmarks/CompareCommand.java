package io.hotpair.benchmarks;

import io.hotpair.benchmarks.rig.IdleRig;
import io.hotpair.benchmarks.rig.ReplayRig;
import io.hotpair.benchmarks.rig.SlicedRig;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.HotpairSystem;
import io.hotpair.benchmarks.system.OtherBuild;
import io.hotpair.engine.process.CommandException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares Hotpair with another system, another build, or itself under different settings. */
@Command(
    name = "compare",
    description =
        "Compares Hotpair with another system, another build, or itself under another setting."
            + " The runs alternate, with the same load and the same service.")
final class CompareCommand extends RateCommand {
  enum Measure {
    LATENCY,
    THROUGHPUT,
    SATURATION,
    FAILOVER,
    COST,
    BURST,
    IDLE,
    REPLAY
  }

  /** The systems that Hotpair is compared with. */
  static final class Other {
    @Option(names = "--peer", description = "aeron-cluster, ratis or floor.", paramLabel = "PEER")
    private LoadArguments.Peer peer;

    @Option(
        names = "--against",
        paramLabel = "KEY=VALUE",
        description = "Compare with Hotpair under this setting. May be repeated.")
    private Map<String, String> settings;

    @Option(
        names = "--against-build",
        paramLabel = "PATH",
        description = "Compare with the build in this unpacked archive, or with this launcher.")
    private Path build;
  }

  @Mixin private SearchArguments search;
  @Mixin private SaturationArguments saturation;
  @Mixin private FailoverArguments failover;
  @Mixin private BurstArguments burst;

  @ArgGroup(exclusive = false, multiplicity = "1")
  private Other other;

  @Option(
      names = "--measure",
      paramLabel = "MEASURE",
      description = "What to measure: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.",
      defaultValue = "latency")
  private Measure measure;

  @Override
  boolean supportsHeadline() {
    return other.peer == null || other.peer == LoadArguments.Peer.AERON_CLUSTER;
  }

  @Override
  public void run() {
    if (measure == Measure.FAILOVER && failover.needsLab()) {
      throw new CommandException(
          "network faults work only with Hotpair: use bench failover --blow cut or link");
    }
    if (measure == Measure.REPLAY && other.peer != null) {
      throw new CommandException("only Hotpair's journals can be replayed. Omit --peer");
    }
    List<BenchSystem> systems = systems();
    int count = systems.size();
    switch (measure) {
      case LATENCY, COST ->
          measure(systems, SlicedRig.ifWarm(latencyRig(count, measure == Measure.COST)));
      case THROUGHPUT -> measure(systems, search.rig(load, count));
      case SATURATION ->
          measure(saturation.reached(systems), SlicedRig.ifWarm(saturation.rig(load, count)));
      case FAILOVER -> measure(systems, failover.rig(load, count, rates.get(0)));
      case REPLAY -> measure(systems, new ReplayRig(load.options(count), rates.get(0)));
      case BURST -> measure(systems, burst.rig(load, count, rates.get(0)));
      case IDLE -> measure(systems, new IdleRig(load.options(2 * count), rates.get(0)));
    }
  }

  private List<BenchSystem> systems() {
    List<BenchSystem> systems =
        new ArrayList<>(other.peer == null ? List.of(load.hotpair()) : load.hotpairAnd(other.peer));
    HotpairSystem hotpair = (HotpairSystem) systems.get(0);
    if (other.settings != null) {
      systems.add(hotpair.variant("with " + other.settings, other.settings));
    }
    if (other.build != null) {
      systems.add(OtherBuild.at(other.build, hotpair));
    }
    return systems;
  }
}
