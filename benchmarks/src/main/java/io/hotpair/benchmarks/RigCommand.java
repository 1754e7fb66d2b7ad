package io.hotpair.benchmarks;

import io.hotpair.benchmarks.report.TerminalReport;
import io.hotpair.benchmarks.result.BenchResult;
import io.hotpair.benchmarks.result.Machine;
import io.hotpair.benchmarks.result.Terminal;
import io.hotpair.benchmarks.rig.CrowdRig;
import io.hotpair.benchmarks.rig.IdleRig;
import io.hotpair.benchmarks.rig.ReplayRig;
import io.hotpair.benchmarks.rig.ResultCollector;
import io.hotpair.benchmarks.rig.Rig;
import io.hotpair.benchmarks.rig.TradersRig;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.GatewaySystem;
import io.hotpair.benchmarks.system.HotpairSystem;
import io.hotpair.benchmarks.trace.StageRig;
import io.hotpair.benchmarks.trace.TracedNode;
import io.hotpair.engine.command.BuildVersion;
import io.hotpair.engine.config.Setting;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The base class for commands that run a {@link Rig} on several systems and print the results. */
@Command(mixinStandardHelpOptions = true, versionProvider = BuildVersion.class)
abstract class RigCommand implements Runnable {
  @Spec private CommandSpec spec;
  @Mixin LoadArguments load;

  @Option(
      names = "--json",
      paramLabel = "FILE",
      description = "Write all results to this file as JSON.")
  private Path json;

  /** Marks the commands that can always run the headline workload. */
  interface Headline {}

  /** Returns whether this command can run the headline workload. */
  boolean supportsHeadline() {
    return this instanceof Headline;
  }

  final boolean isGiven(String option) {
    return spec.commandLine().getParseResult().hasMatchedOption(option);
  }

  /** Runs the rig, and compares the first system with each of the others. */
  final void measure(List<BenchSystem> systems, Rig rig) {
    if (load.isHeadline() && !supportsHeadline()) {
      throw new IllegalArgumentException(
          "this benchmark cannot run the headline workload. Omit --headline and --orders");
    }
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    Machine machine = Machine.here();
    out.println(Terminal.wrap("machine: " + machine.line()));
    Map<String, Map<String, String>> settings = new LinkedHashMap<>();
    for (BenchSystem system : systems) {
      Map<String, String> shown = new LinkedHashMap<>(system.settings());
      load.headline().ifPresent(day -> shown.put("workload", "headline: " + day));
      settings.put(system.name(), shown);
      out.println(Terminal.wrap(system.name() + ": " + shown));
    }
    ResultCollector findings = new ResultCollector(out);
    findings.gather(rig, systems, load.runs());
    String command = String.join(" ", spec.root().commandLine().getParseResult().originalArgs());
    BenchResult result = BenchResult.of("bench " + command, machine, settings, findings.results());
    out.println();
    out.print(TerminalReport.of(result));
    if (json != null) {
      result.write(json);
    }
    findings.requireComplete();
  }

  /** A command that sends its load at a single rate. */
  abstract static class AtOneRate extends RigCommand {
    @Option(
        names = "--rate",
        paramLabel = "RATE",
        description = "Operations per second. Default: ${DEFAULT-VALUE}.",
        defaultValue = "10000")
    long rate;
  }

  @Command(
      name = "throughput",
      description =
          "Finds the highest rate that a cluster sustains for --seconds with p99 under a bound.")
  static final class Throughput extends RigCommand implements Headline {
    @Mixin private SearchArguments search;

    @Override
    public void run() {
      Rig rig = search.rig(load, 1);
      measure(List.of(load.hotpair()), rig);
    }
  }

  @Command(
      name = "saturation",
      description = "Measures how many operations per second a cluster answers in a closed loop.")
  static final class Saturation extends RigCommand implements Headline {
    @Mixin private SaturationArguments saturation;

    @Override
    public void run() {
      measure(saturation.reached(List.of(load.hotpair())), saturation.rig(load, 1, false));
    }
  }

  @Command(
      name = "replay",
      description = "Measures how fast a journal of --rate times --seconds operations is replayed.")
  static final class Replay extends AtOneRate implements Headline {
    @Override
    public void run() {
      measure(List.of(load.hotpair()), new ReplayRig(load.options(1), rate));
    }
  }

  @Command(
      name = "failover",
      description =
          "Injects faults at random times, and measures how long clients get no answer. It "
              + "also times each step of the failover.")
  static final class Failover extends AtOneRate implements Headline {
    @Mixin private FailoverArguments failover;

    @Override
    public void run() {
      HotpairSystem hotpair = failover.needsLab() ? load.hotpair().inLab() : load.hotpair();
      measure(List.of(hotpair), failover.rig(load, 1, rate));
    }
  }

  @Command(
      name = "burst",
      description =
          "Compares the first second of a burst on an idle cluster, and the first second after a"
              + " failover, with the steady state.")
  static final class Burst extends AtOneRate implements Headline {
    @Mixin private BurstArguments burst;

    @Override
    public void run() {
      measure(List.of(load.hotpair()), burst.rig(load, 1, rate));
    }
  }

  @Command(
      name = "idle",
      description = "Measures the CPU time and memory of a warm cluster that has no load.")
  static final class Idle extends RigCommand implements Headline {
    @Option(
        names = "--rate",
        paramLabel = "RATE",
        description = "Operations per second during the warm-up. Default: ${DEFAULT-VALUE}.",
        defaultValue = "10000")
    private long rate;

    @Override
    public void run() {
      measure(List.of(load.hotpair()), new IdleRig(load.options(2), rate));
    }
  }

  @Command(
      name = "crowd",
      description =
          "Connects many sessions and subscribers, trades in each session, and kills the primary"
              + " twice. Each node needs 5 MB of shared memory per session.")
  static final class Crowd extends RigCommand {
    private static final int MAX_COUNT = Integer.parseInt(Setting.CLIENTS_MAX.defaultValue());

    @Option(
        names = "--count",
        paramLabel = "N",
        description = "Number of sessions, and of subscribers. Default: ${DEFAULT-VALUE}.")
    private int count = MAX_COUNT;

    @Override
    public void run() {
      if (count < 1 || count > MAX_COUNT) {
        throw new IllegalArgumentException("--count must be from 1 to " + MAX_COUNT);
      }
      measure(List.of(load.hotpair().forCrowd(count)), new CrowdRig(load.options(1), count));
    }
  }

  @Command(
      name = "traders",
      description =
          "Compares many users of one gateway with a single user at the same total rate, and then kills the primary.")
  static final class Traders extends AtOneRate {
    @Option(
        names = "--users",
        paramLabel = "N",
        description = "Number of users. Default: ${DEFAULT-VALUE}.",
        defaultValue = "1000")
    private int users;

    @Override
    public void run() {
      HotpairSystem cluster = load.hotpair();
      measure(
          List.of(
              GatewaySystem.of(cluster, users),
              new GatewaySystem(cluster.name() + " one user", cluster, 1, null)),
          new TradersRig(load.options(2, SaturationArguments.MAX_WARM_UP_S), rate));
    }
  }

  @Command(
      name = "stages",
      description =
          "Measures the latency of each stage, from offering an operation to receiving its first"
              + " answer. Every 16th operation is timed.")
  static final class Stages extends AtOneRate {
    @Override
    public void run() {
      measure(
          List.of(load.hotpair().withNodes(TracedNode.class)), new StageRig(load.options(1), rate));
    }
  }
}
