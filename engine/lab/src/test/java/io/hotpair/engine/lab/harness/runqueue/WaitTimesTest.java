package io.hotpair.engine.lab.harness.runqueue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WaitTimesTest {
  private static final long MS = TimeUnit.MILLISECONDS.toNanos(1);
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private final WaitTimes waits = new WaitTimes();

  @Test
  void shouldComputeTheP99WaitAtARandomTime() {
    // A thread waits for 20 of 1,000 ms. For 10 of those ms, at least 5 ms of the wait remain.
    waits.add(10 * MS, 1, 11 * MS);
    waits.add(10 * MS, 1, 11 * MS);
    RunQueueLatency latency = waits.over(SECOND);
    assertEquals(5_000, latency.p99Micros(), 20);
    assertEquals(10_000, latency.maxMicros(), 20);
  }

  @Test
  void shouldIgnoreWaitsThatAreTooRareForThePercentile() {
    waits.add(9 * MS, 1, 10 * MS);
    assertEquals(0, waits.over(SECOND).p99Micros());
  }

  @Test
  void shouldFindTheLongWaitAmongManyShortOnes() {
    // 5 ms of waiting are reported for a 1 ms interval, so one wait lasted at least 4 ms.
    waits.add(5 * MS, 100, MS);
    assertEquals(4_000, waits.over(SECOND).maxMicros(), 10);
  }

  @Test
  void shouldSpreadShortWaitsEvenly() {
    waits.add(MS / 2, 10, MS);
    assertEquals(50, waits.over(SECOND).maxMicros(), 1);
  }
}
