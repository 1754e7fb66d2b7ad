package io.hotpair.engine.lab.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.lab.commands.Gaps.Gap;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class GapsTest {
  private static final long START_NS = 1_000_000;

  private final Gaps gaps = new Gaps(50, 10);

  private void offer(long dueNs) {
    gaps.onOffered(0, START_NS + dueNs);
  }

  private void answer(long dueNs, long atNs) {
    gaps.onAnswer(0, 0, START_NS + atNs, new UnsafeBuffer(), 0, 0);
    gaps.onLatency(dueNs, atNs - dueNs);
  }

  private void exchange(long dueNs, long atNs) {
    offer(dueNs);
    answer(dueNs, atNs);
  }

  @Test
  void shouldLeaveOutTheWarmUpAndEveryOperationThatWaitedInAGap() {
    exchange(0, 9);
    exchange(10, 13);
    offer(20);
    offer(60);
    offer(99);
    answer(20, 100);
    answer(60, 101);
    answer(99, 102);
    exchange(110, 114);
    gaps.onEnd(START_NS + 5_000);

    assertEquals(List.of(new Gap(START_NS + 20, 80, true)), gaps.list());
    assertEquals(87, gaps.longestIntervalNs());
    assertEquals(2, gaps.latenciesOutside().getTotalCount());
    assertEquals(4, gaps.latenciesOutside().getMaxValue());
  }

  @Test
  void shouldNotTakeALowRateOrASteadyBacklogForAGap() {
    exchange(0, 5);
    exchange(1_000, 1_005);
    offer(1_010);
    offer(1_011);
    answer(1_010, 1_050);
    answer(1_011, 1_090);

    assertEquals(List.of(), gaps.list());
    assertEquals(79, gaps.latenciesOutside().getMaxValue());
  }

  @Test
  void shouldCountAnOutageUntilTheEnd() {
    exchange(0, 5);
    offer(10);
    offer(20);
    gaps.onEnd(START_NS + 1_000);

    assertEquals(List.of(new Gap(START_NS + 10, 990, false)), gaps.list());
    assertEquals(995, gaps.longestIntervalNs());
  }

  @Test
  void shouldKeepTheLongestGapsInTheOrderOfTheirTimes() {
    for (int i = 0; i <= Gaps.MAX_LISTED; i++) {
      exchange(i * 1_000L, i * 1_000L + (i == 1 ? 50 : 60));
    }

    assertEquals(Gaps.MAX_LISTED + 1, gaps.count());
    assertEquals(Gaps.MAX_LISTED, gaps.list().size());
    assertEquals(
        List.of(new Gap(START_NS, 60, true), new Gap(START_NS + 2_000, 60, true)),
        gaps.list().subList(0, 2));
  }
}
