package io.hotpair.engine.protocol;

import java.util.Comparator;
import java.util.List;

/**
 * Chooses the host for a component's primary when several hosts are eligible.
 *
 * <p>A policy must be a pure function, so that the same arguments always give the same result. It
 * must not use a clock, random numbers or mutable state.
 */
@FunctionalInterface
public interface PlacementPolicy {
  /**
   * The default policy, which chooses the component's preferred host. Among equally preferred
   * hosts, it chooses the host with the fewest other primaries, so that a host failure interrupts
   * as few components as possible.
   */
  PlacementPolicy PREFERRED_THEN_IDLEST =
      (component, candidates) ->
          candidates.stream()
              .min(
                  Comparator.comparingInt(Candidate::rank)
                      .thenComparingInt(Candidate::otherPrimaries))
              .orElseThrow();

  /**
   * A host that is eligible to run the primary.
   *
   * @param host the host's name.
   * @param rank the host's position in the component's order of preference, where 0 is the most
   *     preferred. If the component has no preference, all hosts have rank 0.
   * @param otherPrimaries the number of other components whose primary is on this host.
   */
  record Candidate(String host, int rank, int otherPrimaries) {}

  /**
   * Chooses the host for a component's primary. If this method throws an exception or returns
   * anything but a candidate, the default policy decides.
   *
   * @param component the component's name.
   * @param candidates one or more eligible hosts. If the current primary's host is eligible, it
   *     comes first.
   * @return one of the candidates.
   */
  Candidate choose(String component, List<Candidate> candidates);
}
