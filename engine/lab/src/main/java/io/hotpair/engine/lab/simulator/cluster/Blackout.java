package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.service.HistoryLoss.Cause;
import java.util.List;

/**
 * Cuts the power of all hosts at once. The history may lose only the records that no journal has
 * kept, and the cluster must return without an operator. If a member has forced durability or has
 * stopped in order, nothing may be lost (H2). The cluster must be fully redundant before.
 */
public final class Blackout {
  private final SimRun sim;

  public Blackout(SimRun sim) {
    this.sim = sim;
  }

  /**
   * Returns whether the cluster must report a loss.
   *
   * @param isOrderly makes the members stop in order first.
   */
  public boolean run(boolean isOrderly) {
    List<SimNode> members = sim.watchdog().view().members().stream().map(sim::processOf).toList();
    if (isOrderly) {
      members.forEach(SimNode::endInOrder);
    }
    long complete =
        members.stream().filter(it -> isOrderly || it.durability() == Durability.FORCED).count();
    long kept = 0;
    for (SimNode process : sim.processes()) {
      process.end();
      process.loseHost();
      process.disk().host().boot();
      if (process.isObserver() && complete == 0) {
        sim.checks().abandon(process); // it may have kept more than the members
      } else if (!process.isObserver()) {
        kept = Math.max(kept, sim.history().sharedWith(process.disk(), process.disk().last()));
      }
    }
    sim.event(
        "fault",
        "cuts the power of all hosts, which keep # of # records",
        kept,
        sim.history().committed());
    // If only some are complete, the last view can name just the others, and cause a false alarm.
    if (complete == members.size()) {
      sim.checks().losses().onFalseAlarmRuledOut();
      sim.reach(Situation.BLACKOUT_WITHOUT_LOSS);
    } else if (complete == 0) {
      sim.loseHistoryAfter(kept);
      sim.checks().losses().onLoss(Cause.POWER_FAILURE);
      sim.checks().forgetEpochs();
      sim.reach(Situation.BLACKOUT);
    }
    sim.processes().forEach(SimNode::revive);
    return complete == 0;
  }
}
