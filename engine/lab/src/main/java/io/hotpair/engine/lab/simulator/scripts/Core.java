package io.hotpair.engine.lab.simulator.scripts;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.cluster.ClientProcess;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.cluster.SimWatchdog;
import io.hotpair.engine.protocol.Member;
import java.util.List;

/**
 * The minimal set of healthy processes that must keep committing while all other faults are
 * permanent (L1). A core consists of a watchdog, a member of the current view and a client.
 *
 * @param member the node's id and incarnation, as listed in the view.
 * @param isTakeover whether the watchdog is a standby. A standby must reach every member before it
 *     can take over (W3).
 */
record Core(
    SimWatchdog watchdog, SimNode node, Member member, ClientProcess client, boolean isTakeover) {
  /**
   * Picks a random core: a healthy watchdog, member and client that together can make progress.
   * Returns null if the cluster has no core now.
   */
  static Core pick(SimRun sim, boolean prefersTakeover, SimRandom random) {
    SimWatchdog active = sim.watchdog();
    if (!isActive(sim, active)) {
      return null;
    }
    List<Member> running =
        active.view().members().stream().filter(each -> isUsable(sim, active, each)).toList();
    if (running.isEmpty()) {
      return null;
    }
    Member member = random.oneOf(running);
    ClientProcess client = random.oneOf(sim.clients());
    List<SimWatchdog> standbys =
        sim.watchdogs().stream()
            .filter(each -> prefersTakeover && each != active && canTakeOver(sim, each))
            .toList();
    SimWatchdog watchdog = standbys.isEmpty() ? active : random.oneOf(standbys);
    return new Core(watchdog, sim.processOf(member), member, client, watchdog != active);
  }

  /** Returns whether the watchdog is active and is not about to be deposed by a higher ballot. */
  private static boolean isActive(SimRun sim, SimWatchdog watchdog) {
    return watchdog.isUp()
        && !watchdog.protocol().isStandingBy()
        && watchdog.protocol().view().equals(watchdog.view())
        && sim.checks().highestBallot() <= watchdog.register().id();
  }

  private static boolean canTakeOver(SimRun sim, SimWatchdog standby) {
    List<Member> members = sim.watchdog().view().members();
    return standby.isUp()
        && standby.isFullyConfigured()
        && members.size() == sim.parameters().nodes()
        && members.stream().allMatch(each -> isUsable(sim, standby, each));
  }

  private static boolean isUsable(SimRun sim, SimWatchdog watchdog, Member member) {
    SimNode node = sim.processOf(member);
    return node.isUp()
        && node.incarnation() == member.incarnation()
        && sim.builds().canReach(node.nic(), watchdog.endpoint());
  }
}
