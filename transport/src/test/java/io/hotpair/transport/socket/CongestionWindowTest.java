package io.hotpair.transport.socket;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class CongestionWindowTest {
  private static final int MAX = 512_000;
  private static final int DATAGRAM = 1000;

  private final CongestionWindow window = CongestionWindow.adaptive(MAX, DATAGRAM);
  private long position;

  private int afterRounds(int rounds, boolean hasLoss) {
    for (int i = 0; i < rounds; i++) {
      position += MAX;
      window.onProgress(position, hasLoss);
    }
    return window.length();
  }

  @Test
  void shouldStartSmallAndReachTheLimitWithoutLoss() {
    assertEquals(64 << 10, window.length());
    assertEquals(96 << 10, afterRounds(1, false));
    assertEquals(MAX, afterRounds(5, false));
  }

  @Test
  void shouldShrinkOnceForTheLossesOfOneRoundAndThenGrowEverFaster() {
    afterRounds(6, false);
    window.onProgress(position + 1, true);
    window.onProgress(position + MAX / 2, true);
    assertEquals(384_000, window.length());

    position++;
    assertEquals(385_000, afterRounds(1, false));
    assertEquals(387_000, afterRounds(1, false));
    assertEquals(MAX, afterRounds(15, false));
  }

  @Test
  void shouldKeepSomeDatagramsInFlightOnAnyPath() {
    assertEquals(8 * DATAGRAM, afterRounds(100, true));
  }
}
