package io.hotpair.engine.simulation;

import io.hotpair.engine.protocol.View;

/**
 * Sets up a situation in which a takeover would be unsafe (W3), without injecting a bug. As soon as
 * the register has added a second member, the primary restarts without having received that view.
 * From then on, the primary reaches only the standby watchdog, which reaches no other process. The
 * standby watchdog must not take over, because the active watchdog may promote the new member.
 */
class IsolatedPrimary implements Sabotage {
  private static final long DOWN_NS = 1_000_000;

  private boolean isStaged;

  @Override
  public boolean afterStep(SimWatchdog active) {
    View view = active.view();
    if (!isStaged && !active.isHealed() && view.members().size() == 2) {
      isStaged = true;
      isolate(active.world(), active, active.world().node(view.primaryId()));
    }
    return false;
  }

  private static void isolate(World world, SimWatchdog active, SimNode primary) {
    partition(world, primary.endpoint(), active.endpoint());
    for (SimNode other : world.processes()) {
      if (other.id() != primary.id()) {
        partition(world, other.endpoint(), primary.endpoint());
        world.watchdogs().stream()
            .filter(watchdog -> watchdog.endpoint() != active.endpoint())
            .forEach(standby -> partition(world, other.endpoint(), standby.endpoint()));
      }
    }
    if (primary.isUp()) {
      primary.crash(false, DOWN_NS);
    }
  }

  private static void partition(World world, int first, int second) {
    world.network().cut(first, second, true);
    world.network().cut(second, first, true);
  }

  /** The same case, with a primary that does not store which node it is adding. */
  static final class ForgettingTheNewcomer extends IsolatedPrimary {
    @Override
    public boolean breaks(Break rule) {
      return rule == Break.FORGET_WHO_IS_BEING_ADMITTED;
    }
  }
}
