package io.hotpair.engine.internal.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PacerTest {
  private long nowNs;

  private Pacer pacer(int percent) {
    return new Pacer(percent, () -> nowNs);
  }

  @Test
  void shouldRestOnceASliceIsOver() {
    Pacer pacer = pacer(25);
    nowNs += 99_999;
    assertEquals(0, pacer.restNs(nowNs));
    nowNs++;
    assertEquals(300_000, pacer.restNs(nowNs));
  }

  @Test
  void shouldBeginASliceAfterEachRest() {
    Pacer pacer = pacer(10);
    nowNs += 2_000_000;
    long beginNs = System.nanoTime();
    pacer.onWork();
    long restedNs = System.nanoTime() - beginNs;
    assertTrue(restedNs >= 18_000_000, "rested " + restedNs + " ns");
    assertEquals(0, pacer.restNs(nowNs));
  }

  @Test
  void shouldNotRestLongForTimeInWhichItDidNotWork() {
    Pacer pacer = pacer(25);
    nowNs += TimeUnit.HOURS.toNanos(1);
    assertEquals(15_000_000, pacer.restNs(nowNs));
  }

  @Test
  void shouldKeepItsChecksAtEveryPace() {
    StringBuilder checks = new StringBuilder();
    Pacer pacer = pacer(25).checking(() -> checks.append('a')).checking(() -> checks.append('b'));
    pacer.onWork();
    pacer.leisurely().onWork();
    pacer.unlimited().onWork();
    assertEquals("ababab", checks.toString());
  }

  @Test
  void shouldCheckAfterEachSlowStepButNotAfterEachQuickOne() {
    List<Long> checkedNs = new ArrayList<>();
    Pacer pacer = pacer(100).checking(() -> checkedNs.add(nowNs));
    for (long stepNs : new long[] {20_000, 20_000, 9_000, 9_000, 9_000}) {
      nowNs += stepNs;
      pacer.onWork();
    }
    assertEquals(List.of(20_000L, 40_000L, 67_000L), checkedNs);
  }

  @Test
  void shouldNeverRestWithAWholeCore() {
    Pacer pacer = pacer(100);
    nowNs += 2_000_000;
    assertEquals(0, pacer.restNs(nowNs));
  }
}
