package io.hotpair.engine.watchdog;

import io.hotpair.engine.protocol.PlacementPolicy;
import java.util.List;
import org.agrona.ErrorHandler;

/**
 * Wraps a user's placement policy, so that a faulty policy cannot prevent a failover. If the policy
 * throws an exception or returns anything but a candidate, the default policy decides.
 */
final class GuardedPolicy implements PlacementPolicy {
  private final PlacementPolicy policy;
  private final ErrorHandler errorHandler;

  GuardedPolicy(PlacementPolicy policy, ErrorHandler errorHandler) {
    this.policy = policy;
    this.errorHandler = errorHandler;
  }

  @Override
  public Candidate choose(String component, List<Candidate> candidates) {
    String trouble;
    try {
      Candidate chosen = policy.choose(component, candidates);
      for (Candidate candidate : candidates) {
        if (candidate.equals(chosen)) {
          return candidate;
        }
      }
      trouble = "chose " + chosen + ", which is not one of " + candidates;
    } catch (Throwable e) {
      trouble = "failed: " + e;
    }
    errorHandler.onError(
        new IllegalStateException("the placement policy for " + component + " " + trouble));
    return PREFERRED_THEN_IDLEST.choose(component, candidates);
  }
}
