package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class TimerTableTest {
  private static final long START_NS = 1_767_225_600_000_000_000L;
  private static final long HOUR_NS = 3_600_000_000_000L;

  private final TimerTable timers = new TimerTable();

  private List<Long> due(long nowNs) {
    List<Long> due = new ArrayList<>();
    timers.pollDue(nowNs, (id, deadlineNs) -> due.add(id), 100);
    return due;
  }

  /** A stalled host must not cause an auction's close to fire after its reopening. */
  @Test
  void shouldHandOverWhatIsLongOverdueByDeadline() {
    timers.schedule(1, START_NS + 400_000_000);
    timers.schedule(2, START_NS + 250_000_000);
    timers.schedule(3, START_NS + 10_000_000);
    timers.schedule(4, START_NS + 250_000_000);
    timers.schedule(5, START_NS + 2 * HOUR_NS);
    assertEquals(List.of(3L, 2L, 4L, 1L), due(START_NS + HOUR_NS));
  }

  /** The order holds after any mix of scheduling, rescheduling, cancellation and back pressure. */
  @Test
  void shouldHandOverInTheOrderOfDeadlinesAndIds() {
    Random random = new Random(46);
    TreeSet<Long> expected = new TreeSet<>();
    Map<Long, Long> keys = new HashMap<>();
    for (int i = 0; i < 50_000; i++) {
      long id = random.nextInt(5_000);
      Long former = keys.remove(id);
      if (former != null) {
        expected.remove(former);
      }
      if (random.nextInt(4) == 0) {
        assertEquals(former != null, timers.cancel(id));
      } else {
        long deadlineNs = random.nextInt(1_000);
        timers.schedule(id, deadlineNs);
        keys.put(id, deadlineNs * 5_000 + id);
        expected.add(deadlineNs * 5_000 + id);
      }
    }
    assertEquals(expected.size(), timers.size());
    List<Long> due = new ArrayList<>();
    while (due.size() < expected.size()) {
      int before = due.size();
      int limit = 1 + random.nextInt(16);
      int count =
          timers.pollDue(
              1_000,
              (id, deadlineNs) -> random.nextInt(8) > 0 && due.add(deadlineNs * 5_000 + id),
              limit);
      assertEquals(due.size() - before, count);
      assertTrue(count <= limit);
    }
    assertEquals(List.copyOf(expected), due);
    timers.rearm();
    due.clear();
    timers.pollDue(1_000, (id, deadlineNs) -> due.add(deadlineNs * 5_000 + id), 5_000);
    assertEquals(List.copyOf(expected), due);
  }

  @Test
  void shouldTakeAnyIdAndAnyDeadline() {
    timers.schedule(Long.MIN_VALUE, START_NS);
    timers.schedule(1, Long.MIN_VALUE);
    timers.schedule(2, Long.MAX_VALUE);
    timers.schedule(Long.MAX_VALUE, Long.MAX_VALUE);
    assertEquals(List.of(1L, Long.MIN_VALUE), due(START_NS + HOUR_NS));
    assertTrue(timers.cancel(2));
    assertTrue(timers.cancel(Long.MAX_VALUE));
    assertFalse(timers.cancel(3));
    assertEquals(2, timers.size());
  }

  @Test
  void shouldFindDueTimersThoughTimeWasSetBack() {
    timers.schedule(1, START_NS + 2 * HOUR_NS);
    assertEquals(List.of(), due(START_NS + HOUR_NS));
    timers.schedule(2, START_NS + 1_000_000);
    assertEquals(List.of(), due(START_NS));
    assertEquals(List.of(2L), due(START_NS + 2_000_000));
    assertEquals(List.of(1L), due(START_NS + 2 * HOUR_NS));
  }

  @Test
  void shouldFireOnceItIsDueAndNotBefore() {
    timers.schedule(1, START_NS);
    assertEquals(List.of(1L), due(START_NS));
    timers.schedule(1, START_NS + HOUR_NS);
    assertFalse(timers.fire(1, START_NS));
    assertEquals(List.of(1L), due(START_NS + HOUR_NS));
    // The record's timestamp is before the deadline, so the timer is reported again.
    assertFalse(timers.fire(1, START_NS + HOUR_NS - 1));
    assertEquals(List.of(1L), due(START_NS + HOUR_NS + 1_000_000));
    assertTrue(timers.fire(1, START_NS + HOUR_NS));
    assertFalse(timers.fire(1, START_NS + HOUR_NS));
  }

  @Test
  void shouldReportAgainOnlyTheTimersThatHaveYetToFire() {
    TimerTable timers = new TimerTable();
    for (long id = 1; id <= 10; id++) {
      timers.schedule(id, id);
    }
    assertEquals(5, timers.pollDue(5, (id, deadlineNs) -> true, 16));
    timers.fire(1, 5);
    timers.cancel(2);
    timers.schedule(3, 100);

    timers.rearm();

    assertEquals(2, timers.pollDue(5, (id, deadlineNs) -> id == 4 || id == 5, 16));
  }
}
