package io.hotpair.engine.internal.warmup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class WarmUpPausesTest {
  private long applied;
  private long nowNs;
  private final WarmUpPauses pauses = new WarmUpPauses(() -> applied, () -> nowNs);

  private int pausesIn(int samples, int recordsEach) {
    int count = 0;
    for (int i = 0; i < samples; i++) {
      nowNs += WarmUpPauses.SAMPLE_NS;
      applied += recordsEach;
      count += pauses.mustPause() ? 1 : 0;
    }
    return count;
  }

  @Test
  void shouldPauseForHalfASecondAfterABurst() {
    assertEquals(0, pausesIn(100, 10));
    assertEquals(1, pausesIn(1, 11));
    assertEquals(24, pausesIn(100, 0));
  }

  @Test
  void shouldBeQuietOnlyHalfASecondAfterTheLastRecord() {
    pausesIn(25, 0);
    assertTrue(pauses.isQuiet());
    pausesIn(1, 1);
    assertFalse(pauses.isQuiet());
    pausesIn(24, 0);
    assertFalse(pauses.isQuiet());
    pausesIn(1, 0);
    assertTrue(pauses.isQuiet());
  }

  @Test
  void shouldStopPausingUnderALoadThatNeverEnds() {
    assertEquals(500, pausesIn(1_000, 100));
  }
}
