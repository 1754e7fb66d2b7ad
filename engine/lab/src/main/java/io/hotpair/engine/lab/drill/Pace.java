package io.hotpair.engine.lab.drill;

import io.hotpair.engine.lab.harness.load.LoadPlan;

/**
 * The rate and the size of the load that follows the warm-up, summed over all clients.
 *
 * @param warmUpCount the number of operations that the first client sent during the warm-up
 * @param isChosen whether the warm-up chose the rate
 */
record Pace(long rate, long count, long warmUpCount, boolean isChosen) {
  /** Returns the pace of a drill without a warm-up. */
  static Pace of(DrillPlan plan) {
    return new Pace(plan.rate(), plan.count(), 0, false);
  }

  /** Returns the load of one of several clients. */
  LoadPlan shareOf(int clients) {
    LoadPlan share = LoadPlan.of(Math.max(1, count / clients), Math.max(1, rate / clients));
    return warmUpCount == 0 ? share : share.withoutWarmUp();
  }

  /** Returns the number of initial operations whose latency is not reported. */
  long unmeasuredCount() {
    return warmUpCount + shareOf(1).warmUpCount();
  }
}
