package io.hotpair.engine.simulation;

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
public record Extent(long lengthNs, int operations, Set<SingleFault> leftOut) {
  /** No limits. */
  public static final Extent ALL = new Extent(Long.MAX_VALUE, Integer.MAX_VALUE, Set.of());

  /** Makes an immutable copy of the set of faults. */
  public Extent {
    leftOut = Set.copyOf(leftOut);
  }

  Extent withLength(long ns) {
    return new Extent(ns, operations, leftOut);
  }

  Extent withOperations(long count) {
    return new Extent(lengthNs, (int) count, leftOut);
  }

  Extent without(Collection<SingleFault> faults) {
    Set<SingleFault> more = new HashSet<>(leftOut);
    more.addAll(faults);
    return new Extent(lengthNs, operations, more);
  }
}
