package io.hotpair.engine.internal.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.snapshot.HistoryBudget.Part;
import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class HistoryBudgetTest {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  private long spareBytes = 100;
  private long nowNs;
  private final HistoryBudget budget = budget(0);

  private HistoryBudget budget(long maxBytes) {
    return new HistoryBudget(
        () -> spareBytes,
        maxBytes,
        Capacities.PRODUCTION.get(Capacity.LEAST_HISTORY_BYTES),
        () -> nowNs);
  }

  @Test
  void shouldKeepAsMuchAsIsFree() {
    assertFalse(budget.mustDelete(Part.OUTPUTS, 40, 9));
    assertFalse(budget.mustDelete(Part.JOURNAL, 60, 5));
    assertTrue(budget.mustDelete(Part.JOURNAL, 61, 5));
    assertFalse(budget.mustDelete(Part.JOURNAL, 61, HistoryBudget.NOTHING));
  }

  @Test
  void shouldObeyAFixedLimit() {
    HistoryBudget limited = budget(40);
    assertFalse(limited.mustDelete(Part.JOURNAL, 40, 5));
    assertTrue(limited.mustDelete(Part.JOURNAL, 41, 5));
    assertFalse(limited.isEnough(9));
    assertTrue(limited.isEnough(10));
  }

  @Test
  void shouldDeleteTheOldestFirstUnlessItsPartIsSilent() {
    budget.mustDelete(Part.JOURNAL, 50, 5);
    nowNs += 3_600 * SECOND;
    assertFalse(budget.isDue(Part.OUTPUTS));

    assertFalse(budget.mustDelete(Part.OUTPUTS, 51, 9));
    nowNs += 60 * SECOND;
    assertFalse(budget.mustDelete(Part.OUTPUTS, 51, 9));
    nowNs += SECOND;
    assertTrue(budget.mustDelete(Part.OUTPUTS, 51, 9));

    assertTrue(budget.mustDelete(Part.JOURNAL, 50, 5));
    assertFalse(budget.mustDelete(Part.OUTPUTS, 51, 9));
  }

  @Test
  void shouldNoticeOnceASecondThatSomethingElseHasTakenTheSpace() {
    budget.mustDelete(Part.JOURNAL, 50, 5);
    spareBytes = 49;
    nowNs += SECOND;

    assertTrue(budget.isDue(Part.JOURNAL));
    assertFalse(budget.isDue(Part.JOURNAL));
  }

  @Test
  void shouldLeaveAShareFreeHoweverManyNodesGrowOnOneDisk() {
    spareBytes = 9_000;
    long[] sizes = new long[8];
    HistoryBudget[] nodes =
        LongStream.of(sizes).mapToObj(this::budget).toArray(HistoryBudget[]::new);

    for (int turn = 0; turn < 100_000; turn++) {
      int id = turn % nodes.length;
      sizes[id]++;
      spareBytes--;
      while (nodes[id].mustDelete(Part.JOURNAL, sizes[id], turn)) {
        sizes[id]--;
        spareBytes++;
      }
    }

    assertEquals(1_000, spareBytes);
  }
}
