package io.hotpair.engine.lab.simulator.plan;

import io.hotpair.engine.lab.simulator.base.SimRandom;
import io.hotpair.engine.lab.simulator.service.SimTimers;

/**
 * The choices of a cluster's owner that a seed draws.
 *
 * @param hasOutputs whether the service declares output streams.
 * @param isVolumeSingle whether the platform attaches each volume to one host at a time.
 * @param timersPerOperation how many timers each operation schedules, or 0 for an occasional one.
 */
public record Deployment(boolean hasOutputs, boolean isVolumeSingle, int timersPerOperation) {
  static final Deployment USUAL = new Deployment(true, false, 0);

  /** A platform with single volumes rules out clones, so a run cannot have both. */
  static Deployment draw(boolean hasClones, boolean isLinked, SimRandom random) {
    return new Deployment(
        random.happens(0.88) || isLinked,
        random.happens(0.3) && !hasClones,
        random.happens(0.4) ? 1 + random.below(SimTimers.MAX_PER_OPERATION) : 0);
  }
}
