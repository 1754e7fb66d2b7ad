package io.hotpair.engine.lab.drill;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.lab.harness.load.LoadPlan;
import io.hotpair.engine.lab.harness.load.LoadResult;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;
import org.HdrHistogram.Histogram;
import org.junit.jupiter.api.Test;

/** Runs the warm-up against simulated machines, each a function from rate to latency in µs. */
class DrillWarmUpTest {
  private static final WarmUpPlan CHOOSING = new WarmUpPlan(12, true, false);
  private static final long FAST_US = 200;
  private static final long QUEUED_US = 400_000;

  private final StringWriter out = new StringWriter();
  private final List<Long> rates = new ArrayList<>();
  private long nowNs;
  private long unanswered;

  @Test
  void shouldReachTheDefaultRateOnAFastMachine() {
    assertEquals(new Pace(10_000, 181_250, 18_750, true), run(CHOOSING, 200_000, rate -> FAST_US));
    assertEquals(List.of(1_250L, 2_500L, 5_000L, 10_000L), rates);
    assertTrue(out.toString().contains("chose 10,000/s"), out.toString());
  }

  @Test
  void shouldChooseTheHighestRateThatWasHeldAndKeepTheDuration() {
    Pace pace = run(CHOOSING, 200_000, rate -> rate > 2_500 ? QUEUED_US : FAST_US);
    assertEquals(new Pace(2_500, 183_750 / 4, 16_250, true), pace);
  }

  @Test
  void shouldLeaveRoomIfTheMachineOnlyJustKeepsUp() {
    assertEquals(5_000, run(CHOOSING, 200_000, rate -> rate > 5_000 ? 8_000 : FAST_US).rate());
  }

  @Test
  void shouldKeepTheRateIfOnlyTheSchedulerDelaysAnswers() {
    assertEquals(10_000, run(CHOOSING, 200_000, rate -> 1_800).rate());
  }

  @Test
  void shouldSendAFixedCountAtAnyRate() {
    Pace pace =
        run(new WarmUpPlan(12, true, true), 200_000, rate -> rate > 2_500 ? QUEUED_US : FAST_US);
    assertEquals(2_500, pace.rate());
    assertEquals(200_000, pace.warmUpCount() + pace.count());
  }

  @Test
  void shouldNotJudgeAMachineByItsColdStart() {
    assertEquals(
        10_000, run(CHOOSING, 200_000, r -> rates.size() < 3 ? QUEUED_US : FAST_US).rate());
  }

  @Test
  void shouldSlowDownForAServiceThatNeedsMillisecondsPerOperation() {
    assertEquals(156, run(CHOOSING, 200_000, rate -> rate > 200 ? QUEUED_US : 5_000).rate());
  }

  @Test
  void shouldKeepAGivenRate() {
    Pace pace = run(new WarmUpPlan(12, false, true), 200_000, rate -> QUEUED_US);
    assertEquals(10_000, pace.rate());
    assertEquals(false, pace.isChosen());
  }

  @Test
  void shouldEndAtItsTimeLimit() {
    Pace pace = run(new WarmUpPlan(2, true, false), 200_000, rate -> FAST_US);
    assertEquals(List.of(1_250L, 2_500L), rates);
    assertEquals(2_500, pace.rate());
  }

  @Test
  void shouldLeaveThreeQuartersOfASmallCountToTheLoad() {
    assertEquals(1_500, run(new WarmUpPlan(12, true, true), 2_000, rate -> FAST_US).count());
    assertEquals(1, run(new WarmUpPlan(12, true, true), 1, rate -> FAST_US).count());
  }

  @Test
  void shouldEndIfTheClusterDoesNotAnswer() {
    unanswered = 1;
    run(CHOOSING, 200_000, rate -> FAST_US);
    assertEquals(1, rates.size());
  }

  private Pace run(WarmUpPlan plan, long count, LongUnaryOperator latencyUs) {
    Screen screen = new Screen(new PrintWriter(out), false);
    return new DrillWarmUp(plan, 10_000, count, screen, () -> nowNs)
        .run(step -> answer(step, latencyUs));
  }

  private LoadResult answer(LoadPlan step, LongUnaryOperator latencyUs) {
    long rate = step.ratePerSecond();
    rates.add(rate);
    nowNs += step.intendedNs(step.count());
    Histogram latencies = new Histogram(3);
    latencies.recordValue(TimeUnit.MICROSECONDS.toNanos(latencyUs.applyAsLong(rate)));
    return new LoadResult(step.count(), step.count() - unanswered, 0, 0, 0, 0, 0, latencies);
  }
}
