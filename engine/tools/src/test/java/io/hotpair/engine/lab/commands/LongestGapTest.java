package io.hotpair.engine.lab.commands;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.lab.harness.load.LoadObserver;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class LongestGapTest {
  @Test
  void shouldCountAnOutageUntilTheNextAnswerOrTheEnd() {
    LongestGap gap = new LongestGap(LoadObserver.NONE);
    assertEquals(0, gap.nanos(1_000));
    gap.onOffered(1, 1_000);
    gap.onAnswer(1, 0, 1_005, new UnsafeBuffer(), 0, 0);
    gap.onOffered(2, 1_010);
    assertEquals(995, gap.nanos(2_000));
    gap.onAnswer(2, 1, 1_075, new UnsafeBuffer(), 0, 0);
    assertEquals(70, gap.nanos(2_000));
  }
}
