package io.hotpair.engine.lab.simulator.cluster;

import java.util.ArrayList;
import java.util.List;
import org.agrona.LangUtil;

/** The simulated time, in which the clusters of a run take their steps. */
final class SimTime {
  private final List<SimRun> clusters = new ArrayList<>();
  private long nowNs;

  /** The time at which the innermost caller must continue: a script, or a thread in an fsync. */
  private long horizonNs;

  /** What a step has thrown during an fsync. The blocked production code must not catch it. */
  private Throwable failure;

  void add(SimRun cluster) {
    clusters.add(cluster);
  }

  long nowNs() {
    return nowNs;
  }

  void runFor(long durationNs) {
    runUntil(nowNs + durationNs);
    if (failure != null) {
      LangUtil.rethrowUnchecked(failure);
    }
  }

  /**
   * Runs the other threads until an fsync ends. Returns earlier if a script or an earlier fsync
   * must continue, because their callers are further down the stack.
   */
  void runDuringFsync(long endNs) {
    runUntil(Math.min(endNs, horizonNs));
  }

  private void runUntil(long endNs) {
    long outerNs = horizonNs;
    horizonNs = endNs;
    try {
      takeSteps(endNs);
    } catch (RuntimeException | AssertionError e) {
      if (failure == null) {
        failure = e;
      }
    }
    horizonNs = outerNs;
  }

  private void takeSteps(long endNs) {
    while (failure == null) {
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
        nowNs = endNs;
        return;
      }
      nowNs = Math.max(nowNs, dueNs);
      due.step();
    }
  }
}
