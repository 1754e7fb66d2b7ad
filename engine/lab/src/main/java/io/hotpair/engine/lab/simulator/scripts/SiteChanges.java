package io.hotpair.engine.lab.simulator.scripts;

import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.cluster.SimWatchdog;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.RunParameters;
import io.hotpair.engine.protocol.View;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** An operator who switches between two sites, and recovers from the loss of one (X1, X2). */
public final class SiteChanges {
  private static final long MS = 1_000_000;
  private static final long MEAN_PAUSE_NS = 40 * MS;
  private static final int PARTITIONS = 3;

  /** The views of a switch: its beginning, two admissions, the move, the drop and the takeover. */
  private static final int VIEWS_OF_SWITCH = 6;

  /** Long enough for a failover, a takeover, and a switch that reverses at its deadline. */
  private static final long PARTITION_NS = 20 * RunParameters.TAKEOVER_TIMEOUT_NS;

  private final SimRun sim;
  private final SimRandom random;
  private final Sites sites;

  /** Puts a distance between the sites. */
  public SiteChanges(SimRun sim, SimRandom random) {
    this.sim = sim;
    this.random = random;
    sites = sim.parameters().sites();
    long oneWayNs = random.scaled(MS / 2, 4 * MS);
    forEachLink((from, to) -> sim.network().distance(from, to, oneWayNs));
  }

  private void forEachLink(BiConsumer<Integer, Integer> action) {
    sites.all().forEach(site -> forEachLinkFrom(site, action));
  }

  private void forEachLinkFrom(Site site, BiConsumer<Integer, Integer> action) {
    endpoints(site)
        .forEach(from -> endpoints(sites.other(site)).forEach(to -> action.accept(from, to)));
  }

  private List<Integer> endpoints(Site site) {
    return Stream.concat(
            sim.processes().stream().filter(node -> site.has(node.id())).map(SimNode::endpoint),
            sim.watchdogs().stream().filter(each -> each.isIn(site)).map(SimWatchdog::endpoint))
        .toList();
  }

  /** Begins, repeats and reverses switches at any moment, and sometimes cuts the sites apart. */
  public void switchUnderFaults() {
    long endNs =
        sim.nowNs() + Math.min(sim.parameters().safetyNs() + 400 * MS, sim.limits().lengthNs());
    while (sim.nowNs() < endNs) {
      boolean isUnderWay = sim.watchdog().register().metadata().siteState().isUnderWay();
      sim.runFor(random.about(isUnderWay ? MEAN_PAUSE_NS : MEAN_PAUSE_NS / 4));
      SimWatchdog asked = random.happens(0.8) ? sim.watchdog() : sim.someWatchdog(random);
      asked.switchTo(random.happens(0.8) ? sites.other(active()) : active());
      if (sim.parameters().has(Fault.CUT_NODES) && random.happens(0.03)) {
        sim.faults().later(random.about(MEAN_PAUSE_NS), this::cut);
      }
    }
  }

  private void cut() {
    boolean isLost = random.happens(0.5);
    sim.event("fault", "partitions the sites");
    forEachLink((from, to) -> sim.network().cut(from, to, isLost));
    sim.faults()
        .later(random.about(2 * MEAN_PAUSE_NS), () -> forEachLink(sim.network()::reconnect));
  }

  private Site active() {
    return sites.active(sim.watchdog().view(), sim.watchdog().register().metadata().siteState());
  }

  /** A switch in a healthy cluster must end, and leave the target's watchdog active. */
  public void switchWithoutFaults() {
    Site target = sites.other(active());
    sim.require(() -> sim.watchdog().switchTo(target));
    sim.require(() -> active().equals(target) && sim.watchdog().isIn(target) && isSteady());
    sim.requireRecovery();
  }

  /**
   * Partitions the sites after any view of a switch. One site must serve, unless the partition has
   * lost the view that hands over. No protocol can avoid that case (X1).
   */
  public void switchIntoPartitions() {
    for (int i = 0; i < PARTITIONS; i++) {
      switchIntoPartition();
    }
  }

  private void switchIntoPartition() {
    sim.require(this::isSteady);
    Site target = sites.other(active());
    sim.require(() -> sim.watchdog().switchTo(target));
    for (int views = random.below(VIEWS_OF_SWITCH); views > 0; views--) {
      long version = sim.watchdog().view().version();
      sim.require(() -> sim.watchdog().view().version() != version || isSteady());
    }
    // One direction fails first, so that a view can still be granted, and then lost.
    Site first = random.oneOf(sites.all());
    for (Site site : List.of(first, sites.other(first))) {
      sim.runFor(random.about(MEAN_PAUSE_NS / 8));
      forEachLinkFrom(site, (from, to) -> sim.network().cut(from, to, true));
    }
    sim.runFor(RunParameters.TAKEOVER_TIMEOUT_NS);
    if (sim.await(() -> sim.processes().stream().anyMatch(this::leadsItsSite), PARTITION_NS)) {
      sim.count("partitioned switches that serve");
    } else if (isHandoverLost()) {
      sim.count("lost handovers");
    } else {
      throw new Violation("one-site-serves", "no site serves in " + sim.watchdog().view());
    }
    forEachLink(sim.network()::reconnect);
    sim.require(this::isSteady);
    sim.requireRecovery();
  }

  private boolean leadsItsSite(SimNode node) {
    return node.isUp()
        && node.protocol().isSequencing()
        && sites.of(node.id()).membersIn(node.protocol().view())
            == node.protocol().view().members().size()
        && node.protocol().committed() == node.disk().last();
  }

  /** Returns whether the newest view's members are beyond the partition, and none has that view. */
  private boolean isHandoverLost() {
    View view = sim.watchdog().view();
    return view.members().stream()
        .allMatch(member ->
            !sim.watchdog().isIn(sites.of(member.nodeId()))
                && sim.processOf(member).protocol().view().version() < view.version());
  }

  private boolean isSteady() {
    return sim.watchdog().register().metadata().siteState().equals(SiteState.STEADY);
  }

  /** Loses a site a few times, often at some step of a switch. */
  public void loseSites() {
    Recoveries recoveries = new Recoveries(sim, random);
    recoveries.fsyncRegularly();
    boolean wasKept = false;
    for (int incidents = 1 + random.below(3); incidents > 0; incidents--) {
      sim.runFor(random.about(MEAN_PAUSE_NS));
      recoveries.settle();
      Site lost = active();
      if (random.happens(0.5)) {
        Site target = sites.other(lost);
        sim.require(() -> sim.watchdog().switchTo(target));
        sim.runFor(random.about(MEAN_PAUSE_NS));
        if (!random.happens(0.5)) {
          lost = target;
        }
      }
      forEachLink((from, to) -> sim.network().cut(from, to, true));
      sim.runFor(random.about(MEAN_PAUSE_NS));
      recoveries.loseSite(lost);
      forEachLink(sim.network()::reconnect);
      recoveries.bringBack();
      if (wasKept) {
        recoveries.resolveConflict();
      }
      wasKept = random.happens(0.5);
      if (wasKept) {
        recoveries.keepHistory();
      }
    }
    recoveries.settle();
  }
}
