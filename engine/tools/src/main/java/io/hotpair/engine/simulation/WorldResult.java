package io.hotpair.engine.simulation;

import java.util.List;
import java.util.Map;

/**
 * What became of one world.
 *
 * @param seed that made it.
 * @param nodes how many nodes it has.
 * @param violation the broken promise, null if there is none.
 * @param counts how often the events occurred that this kind of run is about, by name.
 * @param traceDigest digest of everything that happened.
 * @param simulatedNs simulated time in nanoseconds.
 * @param answered operations that were answered.
 * @param views how many were decided on since a watchdog last took over.
 * @param mix the swarm's options, for people.
 * @param extent how much of it took place.
 * @param happened what went wrong, apart from faults that last all the time.
 * @param trace the last events, for people; empty unless it was asked for.
 */
public record WorldResult(
    long seed,
    int nodes,
    Violation violation,
    long traceDigest,
    long simulatedNs,
    long answered,
    long views,
    String mix,
    Extent extent,
    List<SingleFault> happened,
    Map<String, Long> counts,
    List<String> trace) {
  /**
   * Whether a promise was broken.
   *
   * @return true if so.
   */
  public boolean isFailed() {
    return violation != null;
  }
}
