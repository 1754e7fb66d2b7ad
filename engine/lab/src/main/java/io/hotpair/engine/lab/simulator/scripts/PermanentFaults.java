package io.hotpair.engine.lab.simulator.scripts;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.cluster.SimWatchdog;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Checks that the cluster makes progress while faults remain (L1). The check repairs only a {@link
 * Core}: one watchdog, one member and one client. It leaves every other fault in place and adds
 * permanent faults. The core's client must then keep getting answers, without help from an
 * operator.
 */
public final class PermanentFaults {
  /** The maximum time for which the healthy client may go without an answer to a new operation. */
  private static final long PROGRESS_BOUND_NS = 2_000_000_000L;

  /**
   * How long the cluster must keep making progress. The time is long enough for a repeatedly
   * crashing process to restart several times.
   */
  private static final long OBSERVATION_NS = 600_000_000L;

  /**
   * The grace period after the healthy processes are repaired. During this period, the watchdog may
   * still react to their earlier faults.
   */
  private static final long SETTLING_NS = 100_000_000L;

  private static final long SEARCH_NS = 500_000_000L;
  private static final String NAME = "fault";

  private final SimRun sim;
  private final SimRandom random;
  private final List<Flapping> flapping = new ArrayList<>();
  private Core core;
  private long startNs;

  private enum NodeFault {
    NONE,
    DEAD,
    FLAPPING,
    HUNG_DISK,
    HUNG_BACKGROUND_WRITES,
    HUNG_SERVICE,
    FULL_DISK
  }

  private enum WatchdogFault {
    NONE,
    DEAD,
    FLAPPING,
    RECEIVES_NOTHING,
    SENDS_NOTHING
  }

  /** A process that crashes again and again. */
  private record Flapping(double probability, Runnable crash) {}

  public PermanentFaults(SimRun sim, SimRandom random) {
    this.sim = sim;
    this.random = random;
  }

  public void run() {
    boolean prefersTakeover = random.happens(0.3);
    BooleanSupplier findsCore =
        () -> {
          core = Core.pick(sim, prefersTakeover, random);
          return core != null;
        };
    if (!sim.await(findsCore, SEARCH_NS)) {
      return;
    }
    startNs = sim.nowNs();
    sim.faults().freeze();
    if (random.happens(0.2)) {
      // With healthy nodes there is no failover, so only the relay can help (L4).
      sim.processes().forEach(node -> maybePartition(1, core.client().endpoint(), node.endpoint()));
    } else {
      breakTheRest();
    }
    repairCore();
    if (awaitProgress()) {
      sim.count("cores that kept committing");
    }
  }

  private void breakTheRest() {
    for (SimNode node : sim.processes()) {
      if (node != core.node() && !node.isEnded() && !isNeededForTakeover(node)) {
        inject(node, random.happens(0.3) ? NodeFault.NONE : random.oneOf(NodeFault.values()));
      }
    }
    for (SimWatchdog watchdog : sim.watchdogs()) {
      if (watchdog != core.watchdog()) {
        inject(watchdog, random.oneOf(WatchdogFault.values()));
      }
    }
    if (random.happens(0.3)) {
      core.watchdog().startCopy();
    }
    double share = random.between(0, 0.5);
    for (SimNode node : sim.processes()) {
      for (SimNode other : sim.processes()) {
        maybePartition(share, node.endpoint(), other.endpoint());
      }
      for (SimWatchdog watchdog : sim.watchdogs()) {
        maybePartition(share, node.endpoint(), watchdog.endpoint());
        maybePartition(share, watchdog.endpoint(), node.endpoint());
      }
      maybePartition(0.5, core.client().endpoint(), node.endpoint());
      maybePartition(0.5, node.endpoint(), core.client().endpoint());
    }
  }

  private boolean isNeededForTakeover(SimNode node) {
    return core.isTakeover() && sim.watchdog().view().names(node.id(), node.incarnation());
  }

  private void inject(SimNode node, NodeFault fault) {
    sim.event(NAME, node.name() + " gets the permanent fault " + fault);
    switch (fault) {
      case NONE -> {}
      case DEAD -> {
        crash(node);
        node.suspend();
      }
      case FLAPPING -> flap(() -> crash(node));
      case HUNG_DISK -> node.suspend();
      case HUNG_BACKGROUND_WRITES -> node.hang(SimNode.Hang.BACKGROUND_WRITES);
      case HUNG_SERVICE -> node.hang(SimNode.Hang.SERVICE);
      case FULL_DISK -> node.disk().full(true);
    }
  }

  private void inject(SimWatchdog watchdog, WatchdogFault fault) {
    sim.event(NAME, watchdog.name() + " gets the permanent fault " + fault);
    switch (fault) {
      case NONE -> {}
      case DEAD -> {
        crash(watchdog);
        watchdog.suspend();
      }
      case FLAPPING -> flap(() -> crash(watchdog));
      case RECEIVES_NOTHING ->
          sim.processes().forEach(node -> maybePartition(1, node.endpoint(), watchdog.endpoint()));
      case SENDS_NOTHING ->
          sim.processes().forEach(node -> maybePartition(1, watchdog.endpoint(), node.endpoint()));
    }
  }

  private void flap(Runnable crash) {
    flapping.add(new Flapping(random.between(0.005, 0.1), crash));
  }

  private void crash(SimNode node) {
    if (node.isUp()) {
      node.crash(false, random.about(sim.parameters().meanDownNs()));
    }
  }

  private void crash(SimWatchdog watchdog) {
    if (watchdog.isUp()) {
      watchdog.crash(random.about(sim.parameters().meanDownNs()));
    }
  }

  private void maybePartition(double probability, int from, int to) {
    if (from != to && random.happens(probability)) {
      sim.network().cut(from, to, true);
    }
  }

  private void repairCore() {
    core.watchdog().heal();
    core.client().keepOffering();
    connect(core.node().endpoint(), core.client().endpoint());
    for (SimNode node : sim.processes()) {
      if (node == core.node() || isNeededForTakeover(node)) {
        node.repair();
        node.disk().undoCorruption();
        sim.faults().endBackPressure(node.id());
        connect(node.endpoint(), core.watchdog().endpoint());
      }
      // If two members cannot reach each other, only one of them can serve, and the watchdog cannot
      // know which one the clients reach. So a client needs some path to each of them.
      if (!canRelay(node)) {
        sim.network().reconnect(core.client().endpoint(), node.endpoint());
      }
    }
    sim.event(NAME, "repairs only " + describeCore());
    sim.line(NAME, "broken links: " + sim.network().brokenLinks());
  }

  /**
   * Returns whether the {@link Core}'s node can relay the client's messages to the given node (L4).
   */
  private boolean canRelay(SimNode to) {
    int from = core.node().endpoint();
    return !sim.network().isBroken(from, to.endpoint())
        && !sim.network().isBroken(to.endpoint(), from);
  }

  private void connect(int first, int second) {
    sim.network().makeReliable(first, second);
    sim.network().makeReliable(second, first);
  }

  /**
   * Runs the simulation, and fails the run if the {@link Core}'s client stops getting answers.
   * Returns false if the check ended early because {@link #hasCoreEnded} became true.
   */
  private boolean awaitProgress() {
    long answeredUpToNs = startNs;
    while (answeredUpToNs - startNs < OBSERVATION_NS) {
      long sinceNs = sim.nowNs();
      BooleanSupplier isOver =
          () -> {
            flapping.stream()
                .filter(each -> random.happens(each.probability()))
                .forEach(each -> each.crash().run());
            return core.client().lastAnsweredOfferNs() >= sinceNs || hasCoreEnded();
          };
      if (!sim.await(isOver, PROGRESS_BOUND_NS)) {
        throw new Violation(
            "core-makes-progress",
            describeCore()
                + " committed nothing for "
                + PROGRESS_BOUND_NS / 1_000_000
                + " ms; broken links: "
                + sim.network().brokenLinks()
                + "; "
                + sim.checks().describeState());
      }
      if (hasCoreEnded()) {
        return false;
      }
      answeredUpToNs = sinceNs;
    }
    return true;
  }

  /**
   * Returns whether the {@link Core} has lost its member or its active watchdog for a legitimate
   * reason. Progress is then not required (L1). For example, the watchdog may remove the core's
   * member after a late heartbeat, because failure detection depends on timing. The watchdog may
   * also keep another member instead, provided that the other member then serves.
   */
  private boolean hasCoreEnded() {
    long settledNs = startNs + SETTLING_NS;
    if (!core.isTakeover() && core.watchdog().protocol().isStandingBy()) {
      return sim.checks().highestBallotNs() < settledNs;
    }
    View view = sim.watchdog().view();
    if (view.names(core.member().nodeId(), core.member().incarnation())) {
      return false;
    }
    boolean isTiming =
        sim.nowNs() < settledNs
            || core.watchdog().trace().suspectedAtNs(core.member().nodeId()) >= startNs;
    return (isTiming && sim.watchdog() == core.watchdog()) || isServed(view);
  }

  private boolean isServed(View view) {
    SimNode primary =
        sim.processOf(new Member(view.primaryId(), view.incarnationOf(view.primaryId())));
    return primary.isUp()
        && primary.protocol().view().equals(view)
        && primary.protocol().isSequencing();
  }

  private String describeCore() {
    return "the core of "
        + core.watchdog().name()
        + ", "
        + core.node().name()
        + " and "
        + core.client().name();
  }
}
