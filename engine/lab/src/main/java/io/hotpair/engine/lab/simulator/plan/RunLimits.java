package io.hotpair.engine.lab.simulator.plan;

import java.util.Collection;
import java.util.HashSet;
import java.util.Set;

/**
 * Limits a simulation run, so that a failure can be minimized.
 *
 * @param lengthNs the simulated time after which all faults are repaired.
 * @param operations the maximum number of operations to offer.
 * @param leftOut the faults that are not injected.
 */
public record RunLimits(long lengthNs, int operations, Set<SingleFault> leftOut) {
  /** No limits. */
  public static final RunLimits ALL = new RunLimits(Long.MAX_VALUE, Integer.MAX_VALUE, Set.of());

  /** Makes an immutable copy of the set of faults. */
  public RunLimits {
    leftOut = Set.copyOf(leftOut);
  }

  public RunLimits withLength(long ns) {
    return new RunLimits(ns, operations, leftOut);
  }

  public RunLimits withOperations(long count) {
    return new RunLimits(lengthNs, (int) count, leftOut);
  }

  public RunLimits without(Collection<SingleFault> faults) {
    Set<SingleFault> more = new HashSet<>(leftOut);
    more.addAll(faults);
    return new RunLimits(lengthNs, operations, more);
  }
}
