package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ReconnectDelayTest {
  private final ReconnectDelay delay = new ReconnectDelay();
  private long nowMs;

  private long failAndWaitMs() {
    long startMs = nowMs;
    delay.onFailure(nowMs * 1_000_000);
    while (!delay.isOver(nowMs * 1_000_000)) {
      nowMs++;
    }
    return nowMs - startMs;
  }

  @Test
  void shouldDoubleUpToALimitAndStartOverAfterALastingSession() {
    for (long expectedMs : new long[] {100, 200, 400, 800, 1600, 3200, 5000, 5000}) {
      assertEquals(expectedMs, failAndWaitMs());
    }
    nowMs += 6_000;
    assertEquals(100, failAndWaitMs());
  }
}
