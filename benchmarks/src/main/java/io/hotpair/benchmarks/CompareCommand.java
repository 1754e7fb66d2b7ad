package io.hotpair.benchmarks;

import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.engine.process.CommandException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Compares Hotpair with another system, or with itself under different settings. */
@Command(
    name = "compare",
    description =
        "Compares Hotpair with another system, or with itself under another setting. The runs"
            + " alternate, with the same load and the same service.")
final class CompareCommand extends RateCommand {
  enum Measure {
    LATENCY,
    THROUGHPUT,
    FAILOVER,
    COST
  }

  /** The system that Hotpair is compared with. */
  static final class Other {
    @Option(names = "--peer", description = "aeron-cluster, ratis or floor.", paramLabel = "PEER")
    private LoadArguments.Peer peer;

    @Option(
        names = "--against",
        paramLabel = "KEY=VALUE",
        description = "Compare with Hotpair under this setting. May be repeated.")
    private Map<String, String> settings;
  }

  @Mixin private SearchArguments search;
  @Mixin private FailoverArguments failover;

  @ArgGroup(multiplicity = "1")
  private Other other;

  @Option(
      names = "--measure",
      description = "What to measure: ${COMPLETION-CANDIDATES}. Default: ${DEFAULT-VALUE}.",
      defaultValue = "latency")
  private Measure measure;

  @Override
  public void run() {
    if (measure == Measure.FAILOVER && failover.needsLab()) {
      throw new CommandException(
          "network faults work only with Hotpair: use bench failover --blow cut or link");
    }
    List<BenchSystem> systems =
        other.settings == null
            ? load.hotpairAnd(other.peer)
            : List.of(
                load.hotpair(), load.hotpair().variant("with " + other.settings, other.settings));
    int count = systems.size();
    switch (measure) {
      case LATENCY, COST -> latency(systems, measure == Measure.COST);
      case THROUGHPUT -> measure(systems, search.rig(load, count));
      case FAILOVER -> measure(systems, failover.rig(load, count, rates.get(0)));
    }
  }
}
