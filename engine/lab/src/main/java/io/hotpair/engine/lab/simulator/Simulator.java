package io.hotpair.engine.lab.simulator;

import io.hotpair.engine.lab.simulator.base.Reached;
import io.hotpair.engine.lab.simulator.base.Trace;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.bugs.Focus;
import io.hotpair.engine.lab.simulator.cluster.BugInjector;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.cluster.SimSystem;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.RunKind;
import io.hotpair.engine.lab.simulator.plan.RunLimits;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.lab.simulator.plan.SimulationOptions;
import io.hotpair.engine.lab.simulator.scripts.BusyUpgrade;
import io.hotpair.engine.lab.simulator.scripts.CleanShutdown;
import io.hotpair.engine.lab.simulator.scripts.LateIncidents;
import io.hotpair.engine.lab.simulator.scripts.LongJoin;
import io.hotpair.engine.lab.simulator.scripts.LongLife;
import io.hotpair.engine.lab.simulator.scripts.PermanentFaults;
import io.hotpair.engine.lab.simulator.scripts.QuietHours;
import io.hotpair.engine.lab.simulator.scripts.Recoveries;
import io.hotpair.engine.lab.simulator.scripts.Scenarios;
import io.hotpair.engine.lab.simulator.scripts.SiteChanges;
import io.hotpair.engine.lab.simulator.scripts.Systems;
import io.hotpair.engine.lab.simulator.service.UserService;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Executes simulation runs. */
public final class Simulator {
  private Simulator() {}

  /**
   * Runs a range of seeds and returns the results.
   *
   * @param onResult a callback that receives the result of each run, in the order of the seeds.
   */
  public static SimulationReport run(
      SeedRange seeds, SimulationOptions options, Consumer<SimRunResult> onResult) {
    try (RunQueue queue = new RunQueue(seeds.threads())) {
      return new SeedRuns(seeds, options, onResult).finish(queue);
    }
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

  /** Runs one seed with an optional injected bug. */
  static SimRunResult run(
      long seed, int nodes, int watchdogs, Set<Fault> faults, BugInjector injector, int events) {
    SimulationOptions options =
        new SimulationOptions(RunKind.TRANSIENT, nodes, watchdogs, faults, UserService.NONE);
    return run(seed, options, RunLimits.ALL, null, injector, events);
  }

  /**
   * Runs one seed with the faults and the cluster size that {@code focus} chooses to trigger an
   * injected bug.
   */
  static SimRunResult run(long seed, Focus focus, BugInjector injector) {
    return run(seed, focus.options(), RunLimits.ALL, focus, injector, 0);
  }

  private static SimRunResult run(
      long seed,
      SimulationOptions options,
      RunLimits limits,
      Focus focus,
      BugInjector injector,
      int events) {
    Trace trace = new Trace(events);
    RunParameters.Stress stress =
        focus == null ? null : new RunParameters.Stress(focus.durability());
    if (options.kind() == RunKind.SYSTEM) {
      SimSystem system = new SimSystem(seed, options, stress, injector, trace);
      return resultOf(seed, system.clusters(), trace, new Systems(system)::run);
    }
    SimRun sim = new SimRun(seed, options, limits, stress, injector, trace);
    return resultOf(
        seed,
        List.of(sim),
        trace,
        () -> play(sim, options.kind(), focus == null ? null : focus.scenario()));
  }

  private static SimRunResult resultOf(
      long seed, List<SimRun> clusters, Trace trace, Runnable run) {
    Violation violation = null;
    try {
      run.run();
    } catch (Violation e) {
      violation = e;
    } catch (RuntimeException | AssertionError e) {
      violation = new Violation("nobody-fails", e + " at " + e.getStackTrace()[0], e);
    } finally {
      clusters.forEach(cluster -> cluster.userService().discardAll());
    }
    StringJoiner mix = new StringJoiner("\n");
    Map<String, Long> counts = new TreeMap<>();
    Reached reached = new Reached();
    long answered = 0;
    for (SimRun cluster : clusters) {
      mix.add(cluster.parameters().toString());
      cluster.counts().forEach((what, count) -> counts.merge(what, count, Long::sum));
      reached.addAll(cluster.reached());
      answered += cluster.history().answered();
    }
    SimRun first = clusters.get(0);
    return new SimRunResult(
        seed,
        new SimRunResult.Inputs(mix.toString(), first.took(), first.faults().happened()),
        violation,
        new SimRunResult.Totals(first.nowNs(), answered, counts, reached),
        trace.digest(),
        trace.lines());
  }

  /** Takes a run through its phases. The scenario may be null. */
  private static void play(SimRun sim, RunKind kind, Consumer<Scenarios> scenario) {
    SiteChanges sites = kind.hasSites() ? new SiteChanges(sim, sim.newRandom()) : null;
    if (kind == RunKind.SITE_SWITCH) {
      sites.switchUnderFaults();
    } else if (kind == RunKind.SITE_LOSS) {
      sites.loseSites();
    } else if (kind == RunKind.LONG_LIFE) {
      new LongLife(sim, sim.newRandom()).run();
    } else if (kind == RunKind.RECOVERY) {
      new Recoveries(sim, sim.newRandom()).run();
    } else if (scenario != null) {
      scenario.accept(new Scenarios(sim, sim.newRandom()));
    } else {
      sim.runFor(Math.min(sim.parameters().safetyNs(), sim.limits().lengthNs()));
    }
    sim.endFaultPhase();
    if (kind == RunKind.PERMANENT) {
      new PermanentFaults(sim, sim.newRandom()).run();
    }
    sim.heal();
    if (kind == RunKind.SITE_SWITCH) {
      sites.switchIntoPartitions();
    }
    if (sites != null) {
      sites.switchWithoutFaults();
    }
    // These take snapshots without a fault, so a minimized run would not name what a service needs
    // to fail.
    if (!sim.userService().isPresent()) {
      LongJoin.sometimes(sim, sim.newRandom());
      BusyUpgrade.sometimes(sim, sim.newRandom());
      CleanShutdown.sometimes(sim, sim.newRandom());
    }
    QuietHours.run(sim, sim.newRandom());
    if (sim.parameters().sizes().load().burstShare() > 0) {
      sim.faults().splits().isolateInsideBatch(sim.newRandom());
    }
    new LateIncidents(sim, sim.newRandom()).run();
    sim.recovery().checkStates();
  }
}
