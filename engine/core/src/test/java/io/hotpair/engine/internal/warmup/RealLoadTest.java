package io.hotpair.engine.internal.warmup;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class RealLoadTest {
  private static final long SAMPLE_NS = 20_000_000;

  private long applied = 1_000_000;
  private long nowNs = -5;
  private final RealLoad load = new RealLoad(applied, nowNs);

  private void sample(long records, boolean isCatchingUp, long afterNs) {
    applied += records;
    nowNs += afterNs;
    load.sample(applied, isCatchingUp, nowNs);
  }

  @Test
  void shouldPauseDuringABurstAndShortlyAfterIt() {
    sample(10, false, SAMPLE_NS);
    assertFalse(load.isBusy(), "500 records a second");
    sample(11, false, SAMPLE_NS);
    assertTrue(load.isBusy());
    sample(0, false, RealLoad.HOLD_NS - 1);
    assertTrue(load.isBusy());
    sample(0, false, 1);
    assertFalse(load.isBusy());
  }

  @Test
  void shouldNoticeABurstThatBeganDuringALongStepOfTheWarmUp() {
    sample(200, false, 100 * SAMPLE_NS);
    assertTrue(load.isBusy());
  }

  @Test
  void shouldPauseDuringACatchUpWithoutCountingItsRecords() {
    sample(0, true, SAMPLE_NS);
    assertTrue(load.isBusy());
    sample(RealLoad.ENOUGH_RECORDS, true, SAMPLE_NS);
    sample(RealLoad.ENOUGH_RECORDS - 1, false, SAMPLE_NS);
    assertFalse(load.isEnough());
    sample(1, false, SAMPLE_NS);
    assertTrue(load.isEnough());
  }
}
