package io.hotpair.engine.kernel.node.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ProbationTest {
  private static final long MS = 1_000_000;

  private final Probation probation = new Probation(new Probation.Limits(64_000 * MS, 15 * MS));
  private long nowNs;

  @Test
  void shouldGrowWithEachRelapseUpToTheCapAndThenDecay() {
    for (long expectedMs : new long[] {1_000, 8_000, 64_000, 64_000}) {
      run(true, 1_000);
      run(false, 10);
      assertEquals(expectedMs * MS, probation.lengthNs());
    }
    for (long expectedMs : new long[] {8_000, 1_000, 0, 0}) {
      run(false, 64_000);
      assertEquals(expectedMs * MS, probation.lengthNs());
    }
  }

  @Test
  void shouldNotBlameTheLinkForARemovalAfterAStall() {
    run(true, 1_000);
    nowNs += 30 * MS;
    run(true, 20);
    run(false, 10);
    assertEquals(0, probation.lengthNs());
  }

  @Test
  void shouldBlameTheLinkIfThePrimaryWasSilentForMuchLongerThanTheStall() {
    run(true, 1_000);
    probation.onTick(false, 80 * MS, nowNs + 20 * MS);
    assertEquals(1_000 * MS, probation.lengthNs());
  }

  private void run(boolean isMember, int ms) {
    for (int i = 0; i < ms; i += 10) {
      nowNs += 10 * MS;
      probation.onTick(isMember, 0, nowNs);
    }
  }
}
