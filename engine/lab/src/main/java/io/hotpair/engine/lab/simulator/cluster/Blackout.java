package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.lab.simulator.base.Situation;

/**
 * Cuts the power of all hosts at once. The history may lose only the records that no journal has
 * kept, and the cluster must return without an operator. It must be fully redundant before.
 */
public final class Blackout {
  private final SimRun sim;

  public Blackout(SimRun sim) {
    this.sim = sim;
  }

  public void run() {
    long kept = 0;
    for (SimNode process : sim.processes()) {
      process.end();
      process.loseHost();
      process.disk().host().boot();
      if (process.isObserver()) {
        sim.checks().abandon(process); // it may have kept more than the members
      } else {
        kept = Math.max(kept, sim.history().sharedWith(process.disk(), process.disk().last()));
      }
    }
    sim.event(
        "fault",
        "cuts the power of all hosts, which keep # of # records",
        kept,
        sim.history().committed());
    sim.loseHistoryAfter(kept);
    sim.checks().forgetEpochs();
    sim.processes().forEach(SimNode::revive);
    sim.reach(Situation.BLACKOUT);
  }
}
