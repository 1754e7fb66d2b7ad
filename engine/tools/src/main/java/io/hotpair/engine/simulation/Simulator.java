package io.hotpair.engine.simulation;

import io.hotpair.engine.kernel.model.Ballot;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** Executes simulation runs. */
public final class Simulator {
  private static final String SAME_TRACE = "same-seed-same-trace";

  private Simulator() {}

  /**
   * Runs a range of seeds and returns the results.
   *
   * @param onResult a callback that receives the result of each run. The callback must be
   *     thread-safe if the options specify several threads.
   */
  public static SimulationReport run(SimulationOptions options, Consumer<SimRunResult> onResult) {
    SimulationReport report = new SimulationReport();
    AtomicLong next = new AtomicLong(options.from());
    long begunNs = System.nanoTime();
    List<Thread> threads = new ArrayList<>();
    for (int i = 1; i < options.threads(); i++) {
      Thread thread = new Thread(() -> runSome(options, next, report, onResult), "simulator-" + i);
      thread.start();
      threads.add(thread);
    }
    runSome(options, next, report, onResult);
    for (Thread thread : threads) {
      join(thread);
    }
    report.took(System.nanoTime() - begunNs);
    return report;
  }

  private static void join(Thread thread) {
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while worlds were running", e);
    }
  }

  private static void runSome(
      SimulationOptions options,
      AtomicLong next,
      SimulationReport report,
      Consumer<SimRunResult> onResult) {
    long end = options.from() + options.seeds();
    for (long seed; (seed = next.getAndIncrement()) < end; ) {
      SimRunResult result = trace(seed, options, 0);
      if (options.isTwice()) {
        SimRunResult second = trace(seed, options, 0);
        result = same(result, second);
      }
      report.add(result, options.isTwice() ? 2 : 1);
      onResult.accept(result);
    }
  }

  private static SimRunResult same(SimRunResult first, SimRunResult second) {
    if (first.isFailed() || first.traceDigest() == second.traceDigest()) {
      return first;
    }
    return new SimRunResult(
        first.seed(),
        first.nodes(),
        new Violation(SAME_TRACE, "two runs of seed " + first.seed() + " differ"),
        first.traceDigest(),
        first.simulatedNs(),
        first.answered(),
        first.views(),
        first.mix(),
        first.limits(),
        first.happened(),
        first.counts(),
        first.trace());
  }

  /**
   * Runs one seed and returns its result with the trace.
   *
   * @param events how many of the last events to keep in the trace.
   */
  public static SimRunResult trace(long seed, SimulationOptions options, int events) {
    return trace(seed, options, RunLimits.ALL, events);
  }

  static SimRunResult trace(long seed, SimulationOptions options, RunLimits limits, int events) {
    return run(seed, options, limits, null, BugInjector.NONE, events);
  }

  /** Runs one seed with one watchdog and an optional injected bug. */
  static SimRunResult run(
      long seed, int nodes, Set<Fault> faults, BugInjector injector, int events) {
    return run(seed, nodes, 1, faults, injector, events);
  }

  static SimRunResult run(
      long seed, int nodes, int watchdogs, Set<Fault> faults, BugInjector injector, int events) {
    SimulationOptions options =
        new SimulationOptions(seed, 1, nodes, faults, 1, false, UserService.NONE, watchdogs);
    return run(seed, options, RunLimits.ALL, null, injector, events);
  }

  /**
   * Runs one seed with the faults and the cluster size that {@code focus} chooses to trigger an
   * injected bug.
   */
  static SimRunResult run(long seed, Focus focus, BugInjector injector) {
    return run(seed, focus.options(seed), RunLimits.ALL, focus, injector, 0);
  }

  private static SimRunResult run(
      long seed,
      SimulationOptions options,
      RunLimits limits,
      Focus focus,
      BugInjector injector,
      int events) {
    Trace trace = new Trace(events);
    SimRun sim = new SimRun(seed, options, limits, focus, injector, trace);
    Violation violation = null;
    try {
      sim.run();
    } catch (Violation e) {
      violation = e;
    } catch (RuntimeException | AssertionError e) {
      violation = new Violation("nobody-fails", e + " at " + e.getStackTrace()[0], e);
    }
    long version = sim.watchdog().view().version();
    return new SimRunResult(
        seed,
        options.nodes(),
        violation,
        trace.digest(),
        sim.nowNs(),
        sim.history().answered(),
        version - Ballot.baseOf(version),
        sim.parameters().toString(),
        sim.took(),
        sim.faults().happened(),
        sim.counts(),
        trace.lines());
  }
}
