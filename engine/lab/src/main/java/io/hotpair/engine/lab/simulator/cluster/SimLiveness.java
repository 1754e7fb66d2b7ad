package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.watchdog.WatchdogProtocol;
import io.hotpair.engine.lab.simulator.base.SimRandom;
import java.util.ArrayList;
import java.util.List;

/**
 * Simulates the liveness connections between the nodes and the watchdog. Half of the runs use these
 * connections. A connection reports a node's crash to the watchdog after a delay. The report is
 * lost if the watchdog is down. Occasionally, a connection wrongly reports a running process as
 * dead.
 */
final class SimLiveness {
  private static final long MEAN_DELAY_NS = 1_000_000;
  private static final long MEAN_MISTAKE_NS = 500_000_000;
  private static final long MEAN_MISTAKEN_NS = 50_000_000;

  private final SimRun sim;
  private final SimRandom random;
  private final boolean isEnabled;
  private final List<Report> underWay = new ArrayList<>();
  private long mistakeNs;

  private record Report(long atNs, int nodeId, long incarnation, boolean hasEnded) {}

  SimLiveness(SimRun sim, SimRandom random) {
    this.sim = sim;
    this.random = random;
    isEnabled = random.happens(0.5);
    mistakeNs = random.about(MEAN_MISTAKE_NS);
  }

  void onCrash(SimNode node) {
    if (isEnabled) {
      tell(node, true, random.about(MEAN_DELAY_NS));
    }
  }

  private void tell(SimNode node, boolean hasEnded, long afterNs) {
    underWay.add(new Report(sim.nowNs() + afterNs, node.id(), node.incarnation(), hasEnded));
  }

  /** Drops the pending reports, because a crashed watchdog loses its connections. */
  void onWatchdogCrash() {
    underWay.clear();
  }

  void endMistakes() {
    mistakeNs = Long.MAX_VALUE;
  }

  void deliver(WatchdogProtocol protocol, long monotonicNs) {
    if (!isEnabled) {
      return;
    }
    if (sim.nowNs() >= mistakeNs && sim.faults().isInjecting()) {
      mistakeNs = sim.nowNs() + random.about(MEAN_MISTAKE_NS);
      SimNode node = sim.node(random.below(sim.parameters().nodes()));
      if (node.isUp()) {
        tell(node, true, 0);
        tell(node, false, random.about(MEAN_MISTAKEN_NS));
      }
    }
    for (int i = 0; i < underWay.size(); i++) {
      Report report = underWay.get(i);
      if (report.atNs() <= sim.nowNs()) {
        underWay.remove(i--);
        protocol.onProcess(report.nodeId(), report.incarnation(), report.hasEnded(), monotonicNs);
      }
    }
  }
}
