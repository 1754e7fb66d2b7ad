package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ReadAheadTest {
  private final ReadAhead ahead = new ReadAhead(() -> 600_000, 0);
  private long nowNs;

  /** Passes one period, in which each frame takes 1,000 bytes of the stream. */
  private long lengthAfter(int frames, int recordsInFrame) {
    for (int i = 0; i < frames; i++) {
      ahead.onFrame(916, recordsInFrame);
    }
    nowNs += ReadAhead.PERIOD_NS;
    ahead.onTime(nowNs);
    return ahead.length();
  }

  @Test
  void shouldRequestWhatFitsTheStreamsWindow() {
    assertEquals(400 * 30, lengthAfter(5000, 30));
    assertEquals(400, lengthAfter(5000, 1));
  }

  @Test
  void shouldFollowTheSpeedOfTheReplica() {
    assertEquals(600, lengthAfter(10, 30));
    assertEquals(0, lengthAfter(0, 0));
  }
}
