package io.hotpair.engine.internal.warmup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class CompilerWatchTest {
  private static final long STEP_NS = 10_000_000;

  private long compiledMs = 7_000;
  private long nowNs = -1_000;
  private final CompilerWatch watch = new CompilerWatch(() -> compiledMs);

  private void pass(long durationNs, int compiledMsPerStep) {
    for (long ns = 0; ns < durationNs; ns += STEP_NS) {
      compiledMs += compiledMsPerStep;
      nowNs += STEP_NS;
      watch.onTime(nowNs);
    }
  }

  @Test
  void shouldNotBeQuietBeforeAWholeWindowHasPassed() {
    pass(CompilerWatch.WINDOW_NS, 0);
    assertFalse(watch.isQuiet());
    pass(STEP_NS, 0);
    assertTrue(watch.isQuiet());
  }

  @Test
  void shouldTellABacklogFromATrickle() {
    pass(2 * CompilerWatch.WINDOW_NS, 10);
    assertTrue(watch.isBehind());
    assertFalse(watch.isQuiet());
    pass(2 * CompilerWatch.WINDOW_NS, 2);
    assertFalse(watch.isBehind());
    assertFalse(watch.isQuiet());
    pass(2 * CompilerWatch.WINDOW_NS, 1);
    assertTrue(watch.isQuiet());
  }

  @Test
  void shouldCountEveryCompilerThreadEvenAfterItHasEnded() {
    long[] busyMs = {10, 200};
    LongSupplier sum = CompilerWatch.sumOf(List.of(0, 1), id -> busyMs[id]);
    assertEquals(210, sum.getAsLong());

    busyMs[0] = 15;
    busyMs[1] = 0;
    assertEquals(215, sum.getAsLong());
  }
}
