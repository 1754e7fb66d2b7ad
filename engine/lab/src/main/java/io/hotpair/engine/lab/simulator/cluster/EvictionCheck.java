package io.hotpair.engine.lab.simulator.cluster;

import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.service.SimService;

/** Checks that a client loses an answer only to a full reply cache, or to the full budget (I6). */
final class EvictionCheck {
  private EvictionCheck() {}

  /** {@code unanswered} counts the evicted operation, and those that were offered after it. */
  static void require(SimRun sim, String client, int unanswered) {
    long cacheBytes = sim.parameters().sizes().capacities().of(Capacity.REPLY_CACHE_BYTES);
    boolean mayFillCache =
        unanswered > 1 && (long) unanswered * SimService.LONGEST_ANSWER > cacheBytes;
    if (!mayFillCache && sim.reached().times(Capacity.REPLY_BUDGET_BYTES) == 0) {
      throw new Violation("answers", client + " loses an answer for which the cache had room");
    }
    sim.reach(Situation.ANSWER_EVICTED);
  }
}
