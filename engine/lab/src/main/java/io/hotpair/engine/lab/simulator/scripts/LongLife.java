package io.hotpair.engine.lab.simulator.scripts;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.cluster.ClientProcess;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.cluster.SimWatchdog;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;

/**
 * Simulates a long-running cluster, to check that nothing grows with the cluster's age (L3). The
 * run consists of hundreds of episodes. Each episode replaces a client session, restarts a node or
 * replaces the active watchdog, and waits for full redundancy. No operator intervenes.
 */
public final class LongLife {
  private static final int MIN_EPISODES = 200;
  private static final int MAX_EPISODES = 400;
  private static final int EPISODES_PER_SIZE_CHECK = 10;
  private static final long MEAN_PAUSE_NS = 5_000_000;

  /**
   * The time after which the sessions and subscriptions of dead clients have expired. A node
   * removes a subscriber after five seconds of silence, and sessions expire sooner.
   */
  private static final long EXPIRY_NS = 5_500_000_000L;

  private final SimRun sim;
  private final SimRandom random;
  private final SizeLimits limits;

  /**
   * The fraction of episodes that replace the active watchdog. The fraction is low in some runs, so
   * that a standby watchdog outlives many node processes.
   */
  private final double takeoverShare;

  /**
   * The id of a node that is never restarted, so that any growth of its tables shows. The value is
   * {@link SimRun#NOBODY} if all nodes may be restarted.
   */
  private final int sparedId;

  public LongLife(SimRun sim, SimRandom random) {
    this.sim = sim;
    this.random = random;
    limits = new SizeLimits(sim);
    takeoverShare = 1.0 / random.scaled(3, 100);
    sparedId = random.happens(0.5) ? random.below(sim.parameters().nodes()) : SimRun.NOBODY;
  }

  public void run() {
    sim.require(sim.checks()::isRedundant);
    limits.checkNodes(); // records the initial lengths of the arrays
    long episodes = random.between(MIN_EPISODES, MAX_EPISODES);
    for (int episode = 0; episode < episodes; episode++) {
      sim.require(sim.checks()::isRedundant);
      sim.runFor(random.about(MEAN_PAUSE_NS));
      if (episode % EPISODES_PER_SIZE_CHECK == 0) {
        limits.checkWatchdogs();
      }
      replaceSession();
      if (random.happens(takeoverShare)) {
        replaceWatchdog();
      } else {
        disturbNodes();
      }
    }
    // Each new primary restarts the session timeouts, and closes one ring of sessions per second.
    sim.require(sim.checks()::isRedundant);
    sim.await(this::haveSessionsExpired, 2 * EXPIRY_NS);
    sim.runFor(EXPIRY_NS);
    // An observer restarts at any time, and has the sessions of the past while it replays.
    long committed = sim.history().committed();
    sim.require(() -> haveAllApplied(committed));
    limits.checkWatchdogs();
    limits.checkNodes();
  }

  private boolean haveSessionsExpired() {
    SimNode primary = sim.node(sim.watchdog().view().primaryId());
    return primary.isUp() && sessionsOf(primary) <= 2 * sim.clients().length;
  }

  /** The node's own count can be a second old, and so be from before its replay. */
  static long sessionsOf(SimNode node) {
    return StreamSupport.stream(node.pipeline().replicated().sessions().spliterator(), false)
        .count();
  }

  private boolean haveAllApplied(long sequence) {
    return sim.processes().stream()
        .allMatch(node -> node.isUp() && node.pipeline().applied() >= sequence);
  }

  private void replaceSession() {
    ClientProcess client = random.oneOf(sim.clients());
    if (random.happens(0.5)) {
      client.close();
    } else {
      client.crash(downNs());
    }
    sim.count("sessions");
  }

  /**
   * Causes a watchdog takeover. If the cluster has several watchdogs, the active watchdog crashes
   * and a standby takes over. If there is only one watchdog, it restarts with an empty register and
   * rebuilds the register from the nodes.
   */
  private void replaceWatchdog() {
    SimWatchdog active = sim.watchdog();
    long ballot = active.register().id();
    if (sim.watchdogs().size() > 1) {
      active.crash(0);
      active.suspend();
    } else {
      sim.require(active::isViewStoredByMembers);
      active.restartWithEmptyRegister();
    }
    sim.require(() -> sim.watchdog().register().id() > ballot);
    active.heal();
    sim.count("takeovers");
  }

  private void disturbNodes() {
    int primaryId = sim.watchdog().view().primaryId();
    int nodeId = random.below(sim.parameters().nodes());
    if (nodeId == sparedId || random.happens(0.05)) {
      sim.watchdog().move((primaryId + 1) % sim.parameters().nodes());
    } else if (sparedId == SimRun.NOBODY && random.happens(0.05)) {
      IntStream.range(0, sim.parameters().nodes()).forEach(id -> restart(id, false));
    } else {
      restart(nodeId, random.happens(0.2));
      if (nodeId == primaryId) {
        sim.count("failovers");
      }
    }
  }

  private void restart(int nodeId, boolean isPowerLoss) {
    sim.node(nodeId).crash(isPowerLoss, downNs());
    sim.count("restarts");
  }

  private long downNs() {
    return random.about(sim.parameters().meanDownNs());
  }
}
