package io.hotpair.engine.internal.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ClockOffsetsTest {
  private static final long EPOCH_NS = 1_767_225_600_000_000_000L;
  private static final int PEER = 1;

  private long nowNs = -5_000;
  private long beat;
  private final HostClocks clocks = new HostClocks(0, () -> EPOCH_NS + nowNs, () -> nowNs);
  private final ClockOffsets offsets = clocks.measured();

  private void exchange(long aheadNs, long thereNs, long heldNs, long backNs) {
    offsets.onSending(++beat, nowNs);
    nowNs += thereNs + heldNs;
    long peerNs = EPOCH_NS + nowNs + aheadNs;
    nowNs += backNs;
    clocks.onEcho(PEER, peerNs, beat, heldNs, nowNs);
  }

  @Test
  void shouldUseTheShortestRoundTripOfEachPeriod() {
    exchange(-300_000, 900_000, 50_000, 20_000);
    exchange(-300_000, 20_000, 170_000, 20_000);
    exchange(-300_000, 20_000, 50_000, 900_000);
    offsets.endPeriod();
    assertEquals(-300_000, offsets.aheadNs(PEER));
    assertEquals(20_000, offsets.uncertaintyNs(PEER));

    offsets.endPeriod();
    assertEquals(ClockOffsets.UNKNOWN, offsets.aheadNs(PEER));
  }

  @Test
  void shouldEncloseTheTrueOffsetOnAnAsymmetricPath() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 1_000; i++) {
      long aheadNs = random.nextLong(-1_000_000, 1_000_000);
      exchange(aheadNs, random.nextLong(500), random.nextLong(200_000), random.nextLong(90_000));
      offsets.endPeriod();
      assertTrue(Math.abs(offsets.aheadNs(PEER) - aheadNs) <= offsets.uncertaintyNs(PEER));
    }
  }

  @Test
  void shouldIgnoreAnEchoFromBeforeARestart() {
    offsets.onSending(1, nowNs);
    nowNs += 100;
    clocks.onEcho(PEER, EPOCH_NS, 0, Long.MAX_VALUE, nowNs);
    clocks.onEcho(PEER, EPOCH_NS, 1, 3_000_000_000L, nowNs);
    clocks.onEcho(PEER, EPOCH_NS, 1_025, 10, nowNs);
    offsets.endPeriod();
    assertEquals(ClockOffsets.UNKNOWN, offsets.aheadNs(PEER));
  }
}
