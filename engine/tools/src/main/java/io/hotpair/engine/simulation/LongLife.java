package io.hotpair.engine.simulation;

import java.util.stream.IntStream;

/**
 * Ages a cluster (L3). Each episode restarts a node or replaces the active watchdog, replaces a
 * client session, and waits for full redundancy. No operator helps.
 */
final class LongLife {
  private static final int MIN_EPISODES = 200;
  private static final int MAX_EPISODES = 400;
  private static final int EPISODES_PER_SIZE_CHECK = 10;
  private static final long MEAN_PAUSE_NS = 5_000_000;

  /** A node removes a subscriber after five seconds of silence. Sessions expire sooner. */
  private static final long EXPIRY_NS = 5_500_000_000L;

  private final World world;
  private final Chance chance;
  private final SizeLimits limits;

  /** Low in some runs, so that a standby watchdog outlives many node processes. */
  private final double takeoverShare;

  /** A node that never restarts, so that its tables age, or {@link World#NOBODY}. */
  private final int sparedId;

  LongLife(World world, Chance chance) {
    this.world = world;
    this.chance = chance;
    limits = new SizeLimits(world);
    takeoverShare = 1.0 / chance.scaled(3, 100);
    sparedId = chance.happens(0.5) ? chance.below(world.swarm().nodes()) : World.NOBODY;
  }

  void run() {
    long episodes = chance.between(MIN_EPISODES, MAX_EPISODES);
    for (int episode = 0; episode < episodes; episode++) {
      world.require(world.checks()::isRedundant);
      world.runFor(chance.about(MEAN_PAUSE_NS));
      if (episode % EPISODES_PER_SIZE_CHECK == 0) {
        limits.checkWatchdogs();
      }
      replaceSession();
      if (chance.happens(takeoverShare)) {
        replaceWatchdog();
      } else {
        disturbNodes();
      }
    }
    // Each new primary restarts the session timeouts, and closes one ring of sessions per second.
    world.require(world.checks()::isRedundant);
    world.await(this::haveSessionsExpired, 2 * EXPIRY_NS);
    world.runFor(EXPIRY_NS);
    limits.checkWatchdogs();
    limits.checkNodes();
  }

  private boolean haveSessionsExpired() {
    SimNode primary = world.node(world.watchdog().view().primaryId());
    return primary.isUp() && primary.pipeline().sessions() <= 2 * world.clients().length;
  }

  private void replaceSession() {
    SimClient client = chance.oneOf(world.clients());
    if (chance.happens(0.5)) {
      client.close();
    } else {
      client.crash(downNs());
    }
    world.count("sessions");
  }

  /** A standby takes over. A single watchdog loses its register, and rebuilds it by a takeover. */
  private void replaceWatchdog() {
    SimWatchdog active = world.watchdog();
    long ballot = active.register().id();
    if (world.watchdogs().size() > 1) {
      active.crash(0);
      active.suspend();
    } else {
      world.require(active::isViewStoredByMembers);
      active.restartWithEmptyRegister();
    }
    world.require(() -> world.watchdog().register().id() > ballot);
    active.heal();
    world.count("takeovers");
  }

  private void disturbNodes() {
    int primaryId = world.watchdog().view().primaryId();
    int nodeId = chance.below(world.swarm().nodes());
    if (nodeId == sparedId || chance.happens(0.05)) {
      world.watchdog().move((primaryId + 1) % world.swarm().nodes());
    } else if (sparedId == World.NOBODY && chance.happens(0.05)) {
      IntStream.range(0, world.swarm().nodes()).forEach(id -> restart(id, false));
    } else {
      restart(nodeId, chance.happens(0.2));
      if (nodeId == primaryId) {
        world.count("failovers");
      }
    }
  }

  private void restart(int nodeId, boolean isPowerLoss) {
    world.node(nodeId).crash(isPowerLoss, downNs());
    world.count("restarts");
  }

  private long downNs() {
    return chance.about(world.swarm().meanDownNs());
  }
}
