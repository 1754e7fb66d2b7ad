package io.hotpair.engine.simulation;

import io.hotpair.engine.protocol.Member;
import java.util.List;

/**
 * The processes that keep working while other faults are permanent (L1): a watchdog, a member of
 * the current view and a client.
 *
 * @param member the node's incarnation that the view names.
 * @param isTakeover whether the watchdog is a standby, which needs to reach every member (W3).
 */
record Core(
    SimWatchdog watchdog, SimNode node, Member member, SimClient client, boolean isTakeover) {
  /** Picks a core at random. Returns null if the cluster has none now. */
  static Core pick(World world, boolean prefersTakeover, Chance chance) {
    SimWatchdog active = world.watchdog();
    if (!isActive(world, active)) {
      return null;
    }
    List<Member> running =
        active.view().members().stream().filter(each -> isUsable(world, active, each)).toList();
    if (running.isEmpty()) {
      return null;
    }
    Member member = chance.oneOf(running);
    SimClient client = chance.oneOf(world.clients());
    List<SimWatchdog> standbys =
        world.watchdogs().stream()
            .filter(each -> prefersTakeover && each != active && canTakeOver(world, each))
            .toList();
    SimWatchdog watchdog = standbys.isEmpty() ? active : chance.oneOf(standbys);
    return new Core(watchdog, world.processOf(member), member, client, watchdog != active);
  }

  /** Returns whether the watchdog is active and is not about to be deposed by a higher ballot. */
  private static boolean isActive(World world, SimWatchdog watchdog) {
    return watchdog.isUp()
        && !watchdog.protocol().isStandingBy()
        && watchdog.protocol().view().equals(watchdog.view())
        && world.checks().highestBallot() <= watchdog.register().id();
  }

  private static boolean canTakeOver(World world, SimWatchdog standby) {
    List<Member> members = world.watchdog().view().members();
    return standby.isUp()
        && standby.isFullyConfigured()
        && members.size() == world.swarm().nodes()
        && members.stream().allMatch(each -> isUsable(world, standby, each));
  }

  private static boolean isUsable(World world, SimWatchdog watchdog, Member member) {
    SimNode node = world.processOf(member);
    return node.isUp()
        && node.incarnation() == member.incarnation()
        && world.builds().hear(node.station(), watchdog.endpoint());
  }
}
