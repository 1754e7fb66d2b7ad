package io.hotpair.benchmarks.rig;

import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.Hosts;
import io.hotpair.benchmarks.system.Scratch;
import io.hotpair.benchmarks.system.TradingDay;
import io.hotpair.benchmarks.system.Workload;
import io.hotpair.engine.flow.OperationSource;
import io.hotpair.engine.lab.harness.load.LoadPlan;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The load options that all rigs share. Each run starts new processes.
 *
 * @param size the operation length in bytes, or 0 for generated orders
 * @param headline the operations of the headline workload, or empty for a load without subscriber
 * @param warmUpSeconds the longest warm-up under load, or 0 to measure cold processes
 * @param parent the directory in which each run creates its own directory
 * @param own the endless operations of a user's service, which replace those for {@code size}
 */
public record LoadOptions(
    int size,
    Optional<TradingDay> headline,
    long seed,
    int clients,
    int runs,
    double warmUpSeconds,
    double seconds,
    Path parent,
    Optional<Supplier<OperationSource>> own,
    Hosts hosts,
    HistogramSink histograms) {
  private static final int MOST_CLIENTS = 64;

  public LoadOptions {
    if (clients < 1 || clients > MOST_CLIENTS || runs < 1 || seconds <= 0 || warmUpSeconds < 0) {
      throw new IllegalArgumentException(
          "clients must be 1 to " + MOST_CLIENTS + ", runs 1 or more, seconds above 0");
    }
    if (headline.isPresent() && (size != Workload.ORDERS || clients != 1)) {
      // The order of several clients' operations is unknown, so their fills cannot be checked.
      throw new IllegalArgumentException(
          "the headline workload sends orders from one client. Omit --size and --clients");
    }
  }

  /** Creates the options for a sample service on this host. */
  public LoadOptions(
      int size,
      Optional<TradingDay> headline,
      long seed,
      int clients,
      int runs,
      double warmUpSeconds,
      double seconds,
      Path parent) {
    this(
        size,
        headline,
        seed,
        clients,
        runs,
        warmUpSeconds,
        seconds,
        parent,
        Optional.empty(),
        Hosts.LOCAL,
        HistogramSink.NONE);
  }

  /** Returns a new source of the load's operations. */
  public OperationSource operations() {
    return own.map(Supplier::get)
        .or(() -> headline.map(TradingDay::repeated))
        .orElseGet(() -> Workload.of(size, seed));
  }

  /** Creates the directories for one run of a system. */
  Scratch newScratch(BenchSystem system) {
    return Scratch.create(hosts, parent, system.name());
  }

  /** Returns a copy without any warm-up. */
  LoadOptions cold() {
    return new LoadOptions(
        size, headline, seed, clients, runs, 0, seconds, parent, own, hosts, histograms);
  }

  /** Returns a plan for the given rate that has only the measured period. */
  LoadPlan measured(long rate) {
    return LoadPlan.ofSeconds(rate, 0, seconds);
  }
}
