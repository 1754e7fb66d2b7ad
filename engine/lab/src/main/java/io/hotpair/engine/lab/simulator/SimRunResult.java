package io.hotpair.engine.lab.simulator;

import io.hotpair.engine.lab.simulator.base.Reached;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.plan.RunLimits;
import io.hotpair.engine.lab.simulator.plan.SingleFault;
import java.util.List;
import java.util.Map;

/**
 * The result of one simulation run.
 *
 * @param violation the violated invariant, or null if the run passed.
 * @param traceDigest a digest of all events.
 * @param trace the last events as text, or an empty list if no trace was requested.
 */
public record SimRunResult(
    long seed,
    Inputs inputs,
    Violation violation,
    Totals totals,
    long traceDigest,
    List<String> trace) {
  /**
   * What the seed has chosen.
   *
   * @param mix a description of the run's parameters.
   * @param limits the time and the number of operations that the run used.
   * @param happened the injected faults.
   */
  public record Inputs(String mix, RunLimits limits, List<SingleFault> happened) {}

  /**
   * The simulated time, the answered operations, the notable events by name, and the rare
   * situations.
   */
  record Totals(long simulatedNs, long answered, Map<String, Long> counts, Reached reached) {}

  SimRunResult failedWith(Violation failure) {
    return new SimRunResult(seed, inputs, failure, totals, traceDigest, trace);
  }

  /** Returns whether an invariant was violated. */
  public boolean isFailed() {
    return violation != null;
  }
}
