package io.hotpair.engine.simulation;

import java.util.List;
import java.util.Map;

/**
 * The result of one simulation run.
 *
 * @param seed the seed of the run.
 * @param nodes the number of nodes.
 * @param violation the violated invariant, or null if the run passed.
 * @param traceDigest a digest of all events.
 * @param simulatedNs the simulated time in nanoseconds.
 * @param answered the number of answered operations.
 * @param views the number of views granted since the last watchdog takeover.
 * @param mix a description of the run's randomly chosen parameters.
 * @param limits the time and the number of operations that the run used.
 * @param happened the injected faults.
 * @param counts how often notable events, such as takeovers, occurred, by name.
 * @param trace the last events as text, or an empty list if no trace was requested.
 */
public record SimRunResult(
    long seed,
    int nodes,
    Violation violation,
    long traceDigest,
    long simulatedNs,
    long answered,
    long views,
    String mix,
    RunLimits limits,
    List<SingleFault> happened,
    Map<String, Long> counts,
    List<String> trace) {
  /** Returns whether an invariant was violated. */
  public boolean isFailed() {
    return violation != null;
  }
}
