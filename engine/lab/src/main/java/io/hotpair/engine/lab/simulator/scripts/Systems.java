package io.hotpair.engine.lab.simulator.scripts;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.cluster.SimLink;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.cluster.SimSystem;
import io.hotpair.engine.lab.simulator.network.SimNetwork;
import io.hotpair.engine.lab.simulator.plan.RunKind;
import java.util.ArrayList;
import java.util.List;

/**
 * The run of a {@link SimSystem}. Incidents hit either cluster in turn. Meanwhile the other cluster
 * may be slow, or cut off from the links.
 */
public final class Systems {
  private static final long MEAN_PAUSE_NS = 50_000_000;

  /** Several of these exceed the second after which a subscriber reports its position. */
  private static final long MEAN_OUTAGE_NS = 400_000_000;

  /** A little longer than the interval between a link's confirmations. */
  private static final long CONFIRMATION_NS = 1_200_000_000;

  private static final int LOST_OPERATIONS = 20;

  private final SimSystem system;
  private final SimRandom random;
  private final List<SimRun> clusters;
  private final SimRun any;

  public Systems(SimSystem system) {
    this.system = system;
    clusters = system.clusters();
    any = clusters.get(0);
    random = any.newRandom();
  }

  public void run() {
    switch (system.kind()) {
      case LONG_LIFE -> new LongLife(someCluster(), random.split()).run();
      case RECOVERY -> recover();
      default -> disturb();
    }
    if (system.kind() == RunKind.PERMANENT) {
      new PermanentFaults(someCluster(), random.split()).run();
    }
    system.heal();
    QuietHours.run(someCluster(), random.split());
    SimRandom ofLoss = new SimRandom(any.nowNs());
    if (system.kind() == RunKind.RECOVERY && !system.isFocused() && ofLoss.happens(0.7)) {
      loseConfirmedOutputs(ofLoss.oneOf(system.links()), ofLoss);
    }
    if (random.happens(0.1)) {
      SimLink link = random.oneOf(system.links());
      link.replaceSource(random.happens(0.5));
      link.source().clients()[0].offerMore(1);
    } else if (system.kind() == RunKind.RECOVERY && random.happens(0.3)) {
      reuseLostNumbers(random.oneOf(system.links()));
    } else {
      new LateIncidents(someCluster(), random.split()).run();
    }
    system.requireDelivery();
    system.requireRelease();
  }

  /**
   * A target loses outputs that it has confirmed, while its source keeps running. The source must
   * hold them again, unless it has pruned them.
   */
  private void loseConfirmedOutputs(SimLink link, SimRandom ofLoss) {
    Recoveries target = new Recoveries(link.target(), ofLoss);
    target.loseResultsOf(() -> {
      link.source().clients()[0].offerMore(LOST_OPERATIONS);
      any.runFor(2 * MEAN_PAUSE_NS);
    });
    target.bringBack();
    target.settle();
    system.requireDelivery();
  }

  /**
   * A quiet source loses outputs that its target has confirmed, and gives their numbers to others.
   * The target repeats its confirmation until an operator moves the link.
   */
  private void reuseLostNumbers(SimLink link) {
    Recoveries source = new Recoveries(link.source(), random.split());
    source.loseResultsOf(() -> offerAndConfirm(link, LOST_OPERATIONS));
    link.delayOperator(2 * CONFIRMATION_NS);
    any.runFor(CONFIRMATION_NS);
    offerAndConfirm(link, 1 + random.below(LOST_OPERATIONS));
    source.bringBack();
    source.settle();
  }

  private void offerAndConfirm(SimLink link, int operations) {
    link.source().clients()[0].offerMore(operations);
    any.runFor(CONFIRMATION_NS);
  }

  /** Both clusters have their own random faults all the while. */
  private void disturb() {
    long endNs = any.parameters().safetyNs();
    while (any.nowNs() < endNs) {
      Runnable repair = hinder(someCluster());
      any.runFor(random.about(MEAN_OUTAGE_NS));
      repair.run();
      pause();
    }
  }

  private void recover() {
    List<Recoveries> recoveries =
        clusters.stream().map(each -> new Recoveries(each, random.split())).toList();
    recoveries.forEach(Recoveries::fsyncRegularly);
    for (int incidents = 2 + random.below(3); incidents > 0; incidents--) {
      int side = random.below(2);
      pause();
      recoveries.forEach(Recoveries::settle);
      Runnable repair = hinder(clusters.get(1 - side));
      switch (random.below(4)) {
        case 0 -> any.runFor(random.about(2 * MEAN_OUTAGE_NS));
        case 1 -> restart(clusters.get(side));
        default -> recoveries.get(side).incident();
      }
      pause();
      repair.run();
    }
    recoveries.forEach(Recoveries::settle);
  }

  /** Restarts the nodes one at a time, or together. */
  private void restart(SimRun cluster) {
    boolean isRolling = random.happens(0.5);
    for (SimNode node : nodesOf(cluster)) {
      if (node.isUp()) {
        node.crash(false, random.about(cluster.parameters().meanDownNs()));
      }
      if (isRolling) {
        cluster.require(cluster.checks()::isRedundant);
      }
    }
  }

  /** Perhaps starts a fault that makes a link fall behind. Returns its repair. */
  private Runnable hinder(SimRun cluster) {
    List<SimNode> nodes = nodesOf(cluster);
    switch (random.below(4)) {
      case 0 -> {
        cluster.event("fault", "holds up the service on all nodes");
        nodes.forEach(node -> node.hang(SimNode.Hang.SERVICE));
        return () -> nodes.forEach(node -> node.hang(SimNode.Hang.NOTHING));
      }
      case 1 -> {
        return partition(random.oneOf(system.links()));
      }
      default -> {
        return () -> {};
      }
    }
  }

  /** Cuts some of the paths between a link's two clusters, in one direction or both. */
  private Runnable partition(SimLink link) {
    SimNetwork network = link.source().network();
    List<int[]> paths = new ArrayList<>();
    for (SimNode from : nodesOf(link.source())) {
      for (SimNode to : nodesOf(link.target())) {
        paths.add(new int[] {from.endpoint(), link.endpointOf(to)});
        paths.add(new int[] {link.endpointOf(to), from.endpoint()});
      }
    }
    double share = random.between(0.2, 1.0);
    paths.removeIf(path -> !random.happens(share));
    paths.forEach(path -> network.cut(path[0], path[1], random.happens(0.5)));
    link.source().event("fault", "cuts # paths of its link", paths.size());
    return () -> paths.forEach(path -> network.reconnect(path[0], path[1]));
  }

  private static List<SimNode> nodesOf(SimRun cluster) {
    return List.copyOf(cluster.processes().subList(0, cluster.parameters().nodes()));
  }

  private SimRun someCluster() {
    return random.oneOf(clusters);
  }

  private void pause() {
    any.runFor(random.about(MEAN_PAUSE_NS));
  }
}
