package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class UsedIdsTest {
  private final UsedIds ids = new UsedIds(2);
  private final FixOrder order = new FixOrder(1, null, "a", "5", '1');

  private static long at(String time) {
    return TimeUnit.SECONDS.toNanos(Instant.parse(time).getEpochSecond());
  }

  @Test
  void shouldEvictTheOldestIdAndReportTheEviction() {
    ids.at(at("2026-12-22T10:00:00Z"));
    ids.put("a", order);
    ids.put("b", order);
    assertTrue(ids.isComplete());
    ids.put("c", order);
    assertFalse(ids.isComplete());
    assertNull(ids.get("a"));
    assertSame(order, ids.get("b"));
    ids.at(at("2026-12-23T00:00:00Z"));
    assertTrue(ids.isComplete());
    assertNull(ids.get("c"));
  }

  @Test
  void shouldEndDaysAtTheConfiguredTime() {
    ids.follow(TradingDays.endingAt(TimeUnit.HOURS.toNanos(22)), at("2026-12-22T22:30:00Z"));
    ids.put("a", order);
    ids.at(at("2026-12-23T21:59:59Z"));
    assertSame(order, ids.get("a"));
    ids.at(at("2026-12-23T22:00:00Z"));
    assertNull(ids.get("a"));
    ids.at(at("2026-12-31T09:00:00Z"));
    assertEquals(List.of(), List.copyOf(ids.all().keySet()));
    assertEquals(at("2026-12-31T22:00:00Z"), ids.dayEndNs());
  }

  @Test
  void shouldMissIdsOnlyAfterALossOnTheSameDay() {
    ids.at(at("2026-12-22T10:00:00Z"));
    ids.onLoss(at("2026-12-21T23:59:59Z"));
    assertTrue(ids.isComplete());
    ids.onLoss(at("2026-12-22T00:00:00Z"));
    assertFalse(ids.isComplete());
  }
}
