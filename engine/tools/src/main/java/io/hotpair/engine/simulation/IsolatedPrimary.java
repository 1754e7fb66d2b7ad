package io.hotpair.engine.simulation;

import io.hotpair.engine.protocol.View;

/**
 * Sets up a situation in which a takeover would be unsafe (W3), without injecting a bug. As soon as
 * the register has added a second member, the primary restarts without having received that view.
 * From then on, the primary reaches only the standby watchdog, which reaches no other process. The
 * standby watchdog must not take over, because the active watchdog may promote the new member.
 */
class IsolatedPrimary implements BugInjector {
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

  /** The same case, with a primary that does not store which node it is adding. */
  static final class ForgettingTheNewcomer extends IsolatedPrimary {
    @Override
    public boolean injects(InjectedBug rule) {
      return rule == InjectedBug.FORGET_WHO_IS_BEING_ADMITTED;
    }
  }
}
