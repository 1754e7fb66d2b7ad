package io.hotpair.engine.lab.simulator.bugs;

import io.hotpair.engine.lab.simulator.cluster.BugInjector;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.lab.simulator.cluster.SimWatchdog;
import io.hotpair.engine.lab.simulator.plan.InjectedBug;
import io.hotpair.engine.protocol.View;

/**
 * Sets up a situation in which a watchdog takeover would be unsafe (W3). This class injects no bug.
 *
 * <p>As soon as the active watchdog has added a second member to the view, the primary restarts
 * without having received that view. From then on, the primary and the standby watchdog can reach
 * only each other. The standby watchdog must not take over, because the active watchdog may promote
 * the new member.
 */
public class IsolatedPrimary implements BugInjector {
  private static final long DOWN_NS = 1_000_000;

  private boolean isStaged;

  @Override
  public boolean afterStep(SimWatchdog active) {
    View view = active.view();
    if (!isStaged && !active.isHealed() && view.members().size() == 2) {
      isStaged = true;
      isolate(active.sim(), active, active.sim().node(view.primaryId()));
    }
    return false;
  }

  private static void isolate(SimRun sim, SimWatchdog active, SimNode primary) {
    partition(sim, primary.endpoint(), active.endpoint());
    for (SimNode other : sim.processes()) {
      if (other.id() != primary.id()) {
        partition(sim, other.endpoint(), primary.endpoint());
        sim.watchdogs().stream()
            .filter(watchdog -> watchdog.endpoint() != active.endpoint())
            .forEach(standby -> partition(sim, other.endpoint(), standby.endpoint()));
      }
    }
    if (primary.isUp()) {
      primary.crash(false, DOWN_NS);
    }
  }

  private static void partition(SimRun sim, int first, int second) {
    sim.network().cut(first, second, true);
    sim.network().cut(second, first, true);
  }

  /**
   * Sets up the situation of {@link IsolatedPrimary}, and also injects a bug: the primary does not
   * store which node it is adding to the view.
   */
  static final class ForgettingTheNewcomer extends IsolatedPrimary {
    @Override
    public boolean injects(InjectedBug rule) {
      return rule == InjectedBug.FORGET_WHO_IS_BEING_ADMITTED;
    }
  }
}
