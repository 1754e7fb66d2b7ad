package io.hotpair.engine.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.hotpair.engine.protocol.PlacementPolicy;
import io.hotpair.engine.protocol.PlacementPolicy.Candidate;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class GuardedPolicyTest {
  private static final Candidate BUSY = new Candidate("a", 0, 2);
  private static final Candidate IDLE = new Candidate("b", 0, 0);

  private final List<String> troubles = new ArrayList<>();

  private Candidate choose(PlacementPolicy policy) {
    return new GuardedPolicy(policy, error -> troubles.add(error.getMessage()))
        .choose("risk", List.of(BUSY, IDLE));
  }

  @Test
  void shouldUseThePolicysChoice() {
    assertSame(BUSY, choose((component, candidates) -> new Candidate("a", 0, 2)));
    assertEquals(List.of(), troubles);
  }

  @Test
  void shouldFallBackOnTheDefaultPolicyWhenThePolicyFails() {
    assertSame(
        IDLE,
        choose((component, candidates) -> {
          throw new UnsupportedOperationException("not yet");
        }));
    assertSame(IDLE, choose((component, candidates) -> null));
    assertEquals(2, troubles.size());
    assertEquals(
        "the placement policy for risk failed: java.lang.UnsupportedOperationException: not yet",
        troubles.get(0));
  }
}
