package io.hotpair.engine.lab.simulator.scripts;

import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.cluster.SimWatchdog;
import io.hotpair.engine.lab.simulator.plan.Fault;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** An operator who switches between two sites, and recovers from the loss of one (X1, X2). */
public final class SiteChanges {
  private static final long MS = 1_000_000;
  private static final long MEAN_PAUSE_NS = 40 * MS;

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
    for (Site site : sites.all()) {
      endpoints(site)
          .forEach(from -> endpoints(sites.other(site)).forEach(to -> action.accept(from, to)));
    }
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
    sim.require(
        () ->
            active().equals(target)
                && sim.watchdog().isIn(target)
                && sim.watchdog().register().metadata().siteState().equals(SiteState.STEADY));
    sim.requireRecovery();
  }

  /** Loses a site a few times, often at some step of a switch. */
  public void loseSites() {
    Recoveries recoveries = new Recoveries(sim, random);
    recoveries.fsyncRegularly();
    for (int incidents = 1 + random.below(3); incidents > 0; incidents--) {
      sim.runFor(random.about(MEAN_PAUSE_NS));
      recoveries.settle();
      Site lost = active();
      if (random.happens(0.5)) {
        Site target = sites.other(lost);
        sim.require(() -> sim.watchdog().switchTo(target));
        sim.runFor(random.about(MEAN_PAUSE_NS));
        lost = random.happens(0.5) ? lost : target;
      }
      forEachLink((from, to) -> sim.network().cut(from, to, true));
      sim.runFor(random.about(MEAN_PAUSE_NS));
      recoveries.loseSite(lost);
      forEachLink(sim.network()::reconnect);
      recoveries.bringBack();
    }
    recoveries.settle();
  }
}
