package io.hotpair.engine.watchdog;

import io.hotpair.engine.protocol.PlacementPolicy;
import java.util.List;
import org.agrona.ErrorHandler;

/**
 * A policy of the user's. A survivor must carry on whatever it does: where it fails, or chooses
 * none of those that it was asked about, the usual one decides.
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
