package io.hotpair.engine.lab.simulator.scripts;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.cluster.SimNode;
import io.hotpair.engine.lab.simulator.cluster.SimRun;
import io.hotpair.engine.protocol.View;

/**
 * Restarts nodes and replaces their disks after the clients have stopped. A wait that only new
 * traffic would end, or a directory that is broken unnoticed, shows only then.
 */
public final class QuietHours {
  private static final double SHARE_OF_RUNS = 0.3;
  private static final long MEAN_PAUSE_NS = 50_000_000;
  private static final int MAX_EVENTS = 4;

  private QuietHours() {}

  public static void run(SimRun sim, SimRandom random) {
    int events = random.happens(SHARE_OF_RUNS) ? 1 + random.below(MAX_EVENTS) : 0;
    for (int i = 0; i < events; i++) {
      sim.runFor(random.about(MEAN_PAUSE_NS));
      sim.requireRecovery();
      SimNode node = sim.processOf(random.oneOf(sim.watchdog().view().members()));
      node.end();
      if (random.happens(0.5) && sim.await(() -> isServedWithout(sim, node), MEAN_PAUSE_NS)) {
        sim.faults().mistakes().restore(node, null);
      }
      node.revive();
      sim.requireRecovery();
    }
  }

  private static boolean isServedWithout(SimRun sim, SimNode node) {
    View view = sim.watchdog().view();
    return view.incarnationOf(node.id()) == 0
        && view.members().stream()
            .map(sim::processOf)
            .allMatch(other -> other.isUp() && other.protocol().view().equals(view));
  }
}
