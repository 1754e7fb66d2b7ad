package io.hotpair.engine.lab.drill;

import io.hotpair.engine.lab.harness.load.LoadPlan;
import io.hotpair.engine.lab.harness.load.LoadResult;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.agrona.concurrent.NanoClock;

/**
 * Warms up the cluster and the client, and chooses the drill's rate. The warm-up sends the first
 * operations of the drill's own flow in the first client's session. The drill therefore verifies
 * them like all other operations, and the sequence of operations does not depend on timing.
 *
 * @param rate the drill's planned rate
 * @param count the drill's planned number of operations
 */
record DrillWarmUp(WarmUpPlan plan, long rate, long count, Screen screen, NanoClock clock) {
  /** The warm-up uses at most one in this many of the planned operations. */
  private static final int SHARE = 4;

  /** Returns the most operations that the warm-up sends. */
  long mostCount() {
    return count / SHARE;
  }

  /**
   * Runs steps of one second each, and returns the pace for the rest of the drill.
   *
   * @param load runs one step, and waits for its answers
   */
  Pace run(Function<LoadPlan, LoadResult> load) {
    RateProbe probe = new RateProbe(rate);
    screen.event(
        System.nanoTime(), "warm-up", format("from %,d/s up to %,d/s", probe.nextRate(), rate));
    long deadlineNs = clock.nanoTime() + TimeUnit.SECONDS.toNanos(plan.seconds());
    long sent = 0;
    while (!probe.isDone() && sent < mostCount() && clock.nanoTime() - deadlineNs < 0) {
      long stepCount = Math.min(probe.nextRate(), mostCount() - sent);
      LoadResult step = load.apply(LoadPlan.of(stepCount, probe.nextRate()).withoutWarmUp());
      sent += step.offered();
      if (step.offered() == 0 || step.lost() > 0) {
        break; // The drill was stopped or the cluster does not answer. The verdict reports that.
      }
      probe.onStep(step.latencyMicros(50), step.latencyMicros(90));
    }
    long chosen = plan.choosesRate() ? probe.chosenRate() : rate;
    String why = chosen == rate ? "the default" : "a higher rate built up a queue";
    String choice = plan.choosesRate() ? format(", and chose %,d/s (%s)", chosen, why) : "";
    screen.note("warmed up", format("with %,d operations", sent) + choice);
    long left = count - sent;
    long planned = plan.isCountFixed() ? left : Math.max(1, left * chosen / rate);
    return new Pace(chosen, planned, sent, plan.choosesRate());
  }

  private static String format(String format, Object... arguments) {
    return String.format(Locale.ROOT, format, arguments);
  }
}
