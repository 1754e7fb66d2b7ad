package io.hotpair.benchmarks;

import io.hotpair.benchmarks.rig.IdleRig;
import io.hotpair.benchmarks.rig.LoadOptions;
import io.hotpair.benchmarks.rig.ReplayRig;
import io.hotpair.benchmarks.rig.ShortSliceRig;
import io.hotpair.benchmarks.rig.SlicedRig;
import io.hotpair.benchmarks.rig.Slices;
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
  private static final int SLICED_RUNS = 2;
  private static final double SLICED_SECONDS = 12;

  enum Measure {
    LATENCY,
    THROUGHPUT,
    SATURATION,
    FAILOVER,
    COST,
    BURST,
    IDLE,
    REPLAY,
    THREADS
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

  @Option(
      names = "--slice-ms",
      paramLabel = "MS",
      description =
          "Compare the latency of two systems in at least 70 pairs of slices of this length, from 60 to 200. This resolves a difference of 10%% in about five minutes. Raise --runs for a smaller one, because launches of one build differ too. The defaults become --rate 10000 --runs 2 --seconds 12 --set hotpair.warm.up=failover.")
  private Integer sliceMs;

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
    boolean isSaturated = measure == Measure.SATURATION || measure == Measure.THREADS;
    if (isGiven("--polled") && (!isSaturated || other.peer != null)) {
      throw new IllegalArgumentException(
          "--polled needs --measure saturation or threads, and cannot run with --peer");
    }
    if (sliceMs != null) {
      compareInShortSlices();
      return;
    }
    if (measure == Measure.THREADS) {
      load.avoidSpinning(other.settings == null ? Map.of() : other.settings);
    }
    List<BenchSystem> systems = systems();
    int count = systems.size();
    switch (measure) {
      case LATENCY, COST ->
          measure(systems, SlicedRig.ifWarm(latencyRig(count, measure == Measure.COST)));
      case THROUGHPUT -> measure(systems, search.rig(load, count));
      case SATURATION, THREADS ->
          measure(
              saturation.reached(systems),
              SlicedRig.ifWarm(saturation.rig(load, count, measure == Measure.THREADS)));
      case FAILOVER -> measure(systems, failover.rig(load, count, rates.get(0)));
      case REPLAY -> measure(systems, new ReplayRig(load.options(count), rates.get(0)));
      case BURST -> measure(systems, burst.rig(load, count, rates.get(0)));
      case IDLE -> measure(systems, new IdleRig(load.options(2 * count), rates.get(0)));
    }
  }

  private void compareInShortSlices() {
    load.defaultTo(SLICED_RUNS, SLICED_SECONDS);
    load.skipDataPathWarmUp();
    List<BenchSystem> systems = systems();
    List<Long> loads = isGiven("--rate") ? rates : rates.subList(0, 1);
    if (measure != Measure.LATENCY) {
      throw new IllegalArgumentException("--slice-ms measures only latency. Omit --measure");
    }
    if (systems.size() != 2) {
      throw new IllegalArgumentException("--slice-ms compares two systems. Name only one other");
    }
    if (loads.stream().anyMatch(rate -> rate < 1)) {
      throw new IllegalArgumentException("--slice-ms needs a --rate of at least 1");
    }
    LoadOptions options = load.options(2 * loads.size());
    measure(
        systems,
        new SlicedRig(new ShortSliceRig(options, loads), Slices.ofShort(options, sliceMs)));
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
