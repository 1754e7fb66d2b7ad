package io.hotpair.engine.simulation;

import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Checks progress while faults remain (L1). It repairs a {@link Core}, leaves every other fault in
 * place, adds permanent ones, and requires that the core's client keeps getting answers. No
 * operator helps.
 */
final class PermanentFaults {
  /** The longest time for which the core's client may go without an answer to a new operation. */
  private static final long PROGRESS_BOUND_NS = 2_000_000_000L;

  /** Progress must last this long, so that flapping processes return several times. */
  private static final long OBSERVATION_NS = 600_000_000L;

  /** For this long, the watchdog may still act on faults that the core had before its repair. */
  private static final long SETTLING_NS = 100_000_000L;

  private static final long SEARCH_NS = 500_000_000L;
  private static final String NAME = "fault";

  private final World world;
  private final Chance chance;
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

  PermanentFaults(World world, Chance chance) {
    this.world = world;
    this.chance = chance;
  }

  void run() {
    boolean prefersTakeover = chance.happens(0.3);
    BooleanSupplier findsCore =
        () -> {
          core = Core.pick(world, prefersTakeover, chance);
          return core != null;
        };
    if (!world.await(findsCore, SEARCH_NS)) {
      return;
    }
    startNs = world.nowNs();
    world.faults().freeze();
    if (chance.happens(0.2)) {
      // With healthy nodes there is no failover, so only the relay can help (L4).
      world
          .processes()
          .forEach(node -> maybePartition(1, core.client().endpoint(), node.endpoint()));
    } else {
      breakTheRest();
    }
    repairCore();
    if (awaitProgress()) {
      world.count("cores that kept committing");
    }
  }

  private void breakTheRest() {
    for (SimNode node : world.processes()) {
      if (node != core.node() && !node.isEnded() && !isNeededForTakeover(node)) {
        inject(node, chance.happens(0.3) ? NodeFault.NONE : chance.oneOf(NodeFault.values()));
      }
    }
    for (SimWatchdog watchdog : world.watchdogs()) {
      if (watchdog != core.watchdog()) {
        inject(watchdog, chance.oneOf(WatchdogFault.values()));
      }
    }
    if (chance.happens(0.3)) {
      core.watchdog().startCopy();
    }
    double share = chance.between(0, 0.5);
    for (SimNode node : world.processes()) {
      for (SimNode other : world.processes()) {
        maybePartition(share, node.endpoint(), other.endpoint());
      }
      for (SimWatchdog watchdog : world.watchdogs()) {
        maybePartition(share, node.endpoint(), watchdog.endpoint());
        maybePartition(share, watchdog.endpoint(), node.endpoint());
      }
      maybePartition(0.5, core.client().endpoint(), node.endpoint());
      maybePartition(0.5, node.endpoint(), core.client().endpoint());
    }
  }

  private boolean isNeededForTakeover(SimNode node) {
    return core.isTakeover() && world.watchdog().view().names(node.id(), node.incarnation());
  }

  private void inject(SimNode node, NodeFault fault) {
    world.event(NAME, node.name() + " gets the permanent fault " + fault);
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
    world.event(NAME, watchdog.name() + " gets the permanent fault " + fault);
    switch (fault) {
      case NONE -> {}
      case DEAD -> {
        crash(watchdog);
        watchdog.suspend();
      }
      case FLAPPING -> flap(() -> crash(watchdog));
      case RECEIVES_NOTHING ->
          world
              .processes()
              .forEach(node -> maybePartition(1, node.endpoint(), watchdog.endpoint()));
      case SENDS_NOTHING ->
          world
              .processes()
              .forEach(node -> maybePartition(1, watchdog.endpoint(), node.endpoint()));
    }
  }

  private void flap(Runnable crash) {
    flapping.add(new Flapping(chance.between(0.005, 0.1), crash));
  }

  private void crash(SimNode node) {
    if (node.isUp()) {
      node.crash(false, chance.about(world.swarm().meanDownNs()));
    }
  }

  private void crash(SimWatchdog watchdog) {
    if (watchdog.isUp()) {
      watchdog.crash(chance.about(world.swarm().meanDownNs()));
    }
  }

  private void maybePartition(double probability, int from, int to) {
    if (from != to && chance.happens(probability)) {
      world.network().cut(from, to, true);
    }
  }

  private void repairCore() {
    core.watchdog().heal();
    core.client().keepOffering();
    connect(core.node().endpoint(), core.client().endpoint());
    for (SimNode node : world.processes()) {
      if (node == core.node() || isNeededForTakeover(node)) {
        node.repair();
        node.disk().undoCorruption();
        world.faults().endBackPressure(node.id());
        connect(node.endpoint(), core.watchdog().endpoint());
      }
      // If two members cannot reach each other, only one of them can serve, and the watchdog cannot
      // know which one the clients reach. So a client needs some path to each of them.
      if (!canRelay(node)) {
        world.network().mend(core.client().endpoint(), node.endpoint());
      }
    }
    world.event(NAME, "repairs only " + describeCore());
    world.line(NAME, "broken links: " + world.network().brokenLinks());
  }

  /** Returns whether the core's node can relay the client's messages to another one (L4). */
  private boolean canRelay(SimNode to) {
    int from = core.node().endpoint();
    return !world.network().isBroken(from, to.endpoint())
        && !world.network().isBroken(to.endpoint(), from);
  }

  private void connect(int first, int second) {
    world.network().makeReliable(first, second);
    world.network().makeReliable(second, first);
  }

  /** Returns false if the core ceased to exist in a way that L1 allows. */
  private boolean awaitProgress() {
    long answeredUpToNs = startNs;
    while (answeredUpToNs - startNs < OBSERVATION_NS) {
      long sinceNs = world.nowNs();
      BooleanSupplier isOver =
          () -> {
            flapping.stream()
                .filter(each -> chance.happens(each.probability()))
                .forEach(each -> each.crash().run());
            return core.client().lastAnsweredOfferNs() >= sinceNs || hasCoreEnded();
          };
      if (!world.await(isOver, PROGRESS_BOUND_NS)) {
        throw new Violation(
            "core-makes-progress",
            describeCore()
                + " committed nothing for "
                + PROGRESS_BOUND_NS / 1_000_000
                + " ms; broken links: "
                + world.network().brokenLinks()
                + "; "
                + world.checks().whatIsWrong());
      }
      if (hasCoreEnded()) {
        return false;
      }
      answeredUpToNs = sinceNs;
    }
    return true;
  }

  /**
   * Returns whether the core has legitimately ceased to exist, in which case progress is not
   * required (L1). Failure detection depends on timing, so the watchdog may remove the core's
   * member after a late heartbeat. The watchdog may also choose another member, provided that this
   * member then serves.
   */
  private boolean hasCoreEnded() {
    long settledNs = startNs + SETTLING_NS;
    if (!core.isTakeover() && core.watchdog().protocol().isStandingBy()) {
      return world.checks().highestBallotNs() < settledNs;
    }
    View view = world.watchdog().view();
    if (view.names(core.member().nodeId(), core.member().incarnation())) {
      return false;
    }
    boolean isTiming =
        world.nowNs() < settledNs
            || core.watchdog().trace().suspectedAtNs(core.member().nodeId()) >= startNs;
    return (isTiming && world.watchdog() == core.watchdog()) || isServed(view);
  }

  private boolean isServed(View view) {
    SimNode primary =
        world.processOf(new Member(view.primaryId(), view.incarnationOf(view.primaryId())));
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
