package io.hotpair.benchmarks;

import io.hotpair.benchmarks.rig.LatencyRig;
import io.hotpair.benchmarks.system.BarePart;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.CountingService;
import io.hotpair.benchmarks.system.FuturesSystem;
import io.hotpair.benchmarks.system.GatewaySystem;
import io.hotpair.benchmarks.system.HotpairSystem;
import io.hotpair.benchmarks.system.PublishingService;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.service.ReplicatedService;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The base class for commands that measure the latency of several systems at fixed rates. */
abstract class RateCommand extends RigCommand {

  @Option(
      names = "--rate",
      split = ",",
      paramLabel = "RATE",
      description = "Operations per second, as a list. Default: ${DEFAULT-VALUE}.",
      defaultValue = "10000,50000")
  List<Long> rates;

  /**
   * Measures latency, and compares the first system with each of the others.
   *
   * @param measuresCost whether to also measure CPU, memory, network and disk usage
   */
  final void latency(List<BenchSystem> systems, boolean measuresCost) {
    measure(systems, latencyRig(systems.size(), measuresCost));
  }

  final LatencyRig latencyRig(int systems, boolean measuresCost) {
    return new LatencyRig(load.options(systems * rates.size()), rates, measuresCost);
  }

  final void besidePollingClient(Function<HotpairSystem, BenchSystem> other) {
    rates = new ArrayList<>(rates);
    rates.add(LatencyRig.HIGHEST);
    HotpairSystem cluster = load.hotpair();
    latency(List.of(other.apply(cluster), cluster.variant("polling", Map.of())), false);
  }

  @Command(
      name = "latency",
      description =
          "Measures a client's round-trip latency at given rates, from the intended send time.")
  static final class Latency extends RateCommand implements Headline {
    @Override
    public void run() {
      latency(List.of(load.hotpair()), false);
    }
  }

  @Command(
      name = "cost",
      description =
          "Measures CPU time, memory, network bytes and disk bytes per operation, over all"
              + " processes.")
  static final class Cost extends RateCommand implements Headline {
    @Override
    public void run() {
      latency(List.of(load.hotpair()), true);
    }
  }

  @Command(
      name = "floor",
      description =
          "Compares Hotpair with its floor: the same Aeron hops and journal appends without any"
              + " logic. The ratio is Hotpair's overhead.")
  static final class Floor extends RateCommand {
    @Override
    public void run() {
      latency(load.hotpairAnd(LoadArguments.Peer.FLOOR), false);
    }
  }

  @Command(
      name = "durability",
      description =
          "Measures latency under each fsync policy, with two nodes and with one. Put --dir on the"
              + " disk that you plan to use.")
  static final class Durability extends RateCommand implements Headline {
    private static final String DURABILITY = Setting.DURABILITY.key();

    @Override
    public void run() {
      HotpairSystem pair = load.hotpair();
      HotpairSystem alone = pair.variant("alone", Map.of(Setting.NODES.key(), "0=127.0.0.1"));
      List<BenchSystem> systems =
          List.of(
              pair.variant("forced", Map.of(DURABILITY, "forced")),
              pair.variant("forced-when-alone", Map.of(DURABILITY, "forced-when-alone")),
              pair.variant(
                  "forced-when-alone, fsync each second",
                  Map.of(DURABILITY, "forced-when-alone", Setting.FORCE_INTERVAL_US.key(), "0")),
              alone.variant("alone, forced", Map.of(DURABILITY, "forced")),
              alone.variant("alone, mapped", Map.of(DURABILITY, "mapped")));
      latency(systems, false);
    }
  }

  @Command(
      name = "outputs",
      description =
          "Measures the cost of outputs. It compares two services. The first only answers. "
              + "The second also publishes two outputs for each operation: one to the owner, and "
              + "one on a stream.")
  static final class Outputs extends RateCommand {
    @Override
    public void run() {
      List<BenchSystem> systems =
          List.of(
              with("without outputs", CountingService.class),
              with("with two outputs", PublishingService.class));
      latency(systems, true);
    }

    private BenchSystem with(String variant, Class<? extends ReplicatedService> service) {
      return load.hotpair().variant(variant, Map.of(Setting.SERVICE.key(), service.getName()));
    }
  }

  @Command(
      name = "embedded",
      description = {
        "Measures latency and throughput with the client in the primary's process.",
        "It runs with two nodes and with one. A bare Chronicle Queue and a bare Disruptor ring are"
            + " measured for comparison."
      })
  static final class Embedded extends RateCommand {

    @Override
    public void run() {
      HotpairSystem pair = load.hotpair();
      rates = new ArrayList<>(rates);
      rates.add(LatencyRig.HIGHEST);
      List<BenchSystem> systems =
          List.of(pair.embedded(false), pair.embedded(true), BarePart.QUEUE, BarePart.RING);
      latency(systems, false);
    }
  }

  @Command(
      name = "futures",
      description =
          "Compares the futures client with the polling client, in turn: latency at the given"
              + " rates, then the highest rate (answers/s).")
  static final class Futures extends RateCommand {
    @Override
    public void run() {
      besidePollingClient(FuturesSystem::new);
    }
  }

  @Command(
      name = "gateway",
      description =
          "Compares a TCP client of the SoupBinTCP gateway with the polling client, in turn: latency"
              + " at the given rates, then the highest rate (answers/s).")
  static final class Gateway extends RateCommand {
    @Override
    public void run() {
      besidePollingClient(GatewaySystem::new);
    }
  }
}
