package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.lab.simulator.base.Mix;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Trace;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.plan.RunKind;
import io.hotpair.engine.lab.simulator.plan.RunLimits;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.lab.simulator.plan.SimulationOptions;
import java.util.ArrayList;
import java.util.List;

/** Two clusters in one simulated time. The first feeds the second, which may feed the first. */
public final class SimSystem {
  private static final double CYCLE = 0.4;

  /** A link needs a few seconds to notice a silent source, and then perhaps an operator. */
  private static final long DELIVERY_NS = 20_000_000_000L;

  private final RunKind kind;
  private final boolean isFocused;
  private final List<SimRun> clusters;
  private final List<SimLink> links = new ArrayList<>();

  /** Creates the system. The stress is null except in the search for an injected bug. */
  public SimSystem(
      long seed,
      SimulationOptions options,
      RunParameters.Stress stress,
      BugInjector injector,
      Trace trace) {
    SimRandom random = new SimRandom(Mix.of(seed, options.nodes()));
    kind = drawKind(random);
    isFocused = stress != null;
    SimRun.Setup setup =
        new SimRun.Setup(options.with(kind), RunLimits.ALL, stress, injector, trace);
    SimTime time = new SimTime();
    SimRun first = new SimRun(random.anyLong() >>> 1, setup, time, "first");
    SimRun second = new SimRun(random.anyLong() >>> 1, setup, time, "second");
    clusters = List.of(first, second);
    links.add(new SimLink(first, second, random.split()));
    if (random.happens(CYCLE)) {
      links.add(new SimLink(second, first, random.split()));
    }
  }

  /** A long life takes as long as twenty other runs. */
  private static RunKind drawKind(SimRandom random) {
    int percent = random.below(100);
    if (percent == 0) {
      return RunKind.LONG_LIFE;
    }
    return percent < 6 ? RunKind.PERMANENT : percent < 45 ? RunKind.TRANSIENT : RunKind.RECOVERY;
  }

  /** Returns the kind of run whose faults both clusters have. */
  public RunKind kind() {
    return kind;
  }

  /** Returns whether the run is part of the search for an injected bug. */
  public boolean isFocused() {
    return isFocused;
  }

  public List<SimRun> clusters() {
    return clusters;
  }

  public List<SimLink> links() {
    return links;
  }

  /** Removes all faults, and waits for the recovery of both clusters and of the links. */
  public void heal() {
    clusters.forEach(cluster -> cluster.faults().heal());
    clusters.forEach(cluster -> cluster.recovery().requireHealed());
    requireDelivery();
  }

  /** Waits until both clusters are at rest, and each target has all outputs of its source. */
  public void requireDelivery() {
    if (!clusters.get(0).await(this::isAtRest, DELIVERY_NS)) {
      clusters.forEach(SimRun::requireRecovery);
      throw new Violation(
          "links-deliver-everything", links.stream().map(SimLink::checks).toList().toString());
    }
    links.forEach(link -> link.checks().atEnd());
    clusters.forEach(SimRun::requireRecovery);
  }

  /** Waits until the sources may prune everything. A hold that stays would fill their disks. */
  public void requireRelease() {
    if (!clusters
        .get(0)
        .await(() -> isAtRest() && links.stream().allMatch(SimLink::isHoldReleased), DELIVERY_NS)) {
      throw new Violation(
          "links-release-their-outputs", "a source holds outputs that its target has");
    }
  }

  private boolean isAtRest() {
    return clusters.stream().allMatch(cluster -> cluster.checks().hasRecovered())
        && links.stream().allMatch(link -> link.checks().hasDeliveredAll());
  }
}
