package io.hotpair.engine.lab.simulator.cluster;

import java.util.ArrayList;
import java.util.List;

/** The simulated time, in which the clusters of a run take their steps. */
final class SimTime {
  private final List<SimRun> clusters = new ArrayList<>();
  private long nowNs;

  void add(SimRun cluster) {
    clusters.add(cluster);
  }

  long nowNs() {
    return nowNs;
  }

  void runFor(long durationNs) {
    long endNs = nowNs + durationNs;
    while (true) {
      SimRun due = null;
      long dueNs = endNs;
      for (int i = 0; i < clusters.size(); i++) {
        long nextNs = clusters.get(i).nextNs();
        if (nextNs < dueNs) {
          due = clusters.get(i);
          dueNs = nextNs;
        }
      }
      if (due == null) {
        break;
      }
      nowNs = Math.max(nowNs, dueNs);
      due.step();
    }
    nowNs = endNs;
  }
}
