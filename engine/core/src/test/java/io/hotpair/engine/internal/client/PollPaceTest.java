package io.hotpair.engine.internal.client;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class PollPaceTest {
  private static final long START_NS = Long.MAX_VALUE - 1_000;

  private long nowNs = START_NS;
  private final PollPace pace = new PollPace(() -> nowNs);

  private boolean isDue(long unanswered, long atNs) {
    nowNs = atNs;
    return pace.isDue(unanswered);
  }

  @Test
  void shouldPollAtOnceWhileFewOperationsAreUnanswered() {
    for (int i = 0; i < 3; i++) {
      assertTrue(isDue(PollPace.MANY - 1, START_NS));
    }
  }

  @Test
  void shouldPollAtIntervalsWhileManyAreUnanswered() {
    assertTrue(isDue(PollPace.MANY, START_NS), "the first time");
    long nextNs = START_NS + PollPace.INTERVAL_NS; // the clock may overflow
    assertFalse(isDue(PollPace.MANY, START_NS));
    assertFalse(isDue(PollPace.MANY, nextNs - 1));
    assertTrue(isDue(PollPace.MANY, nextNs));
    assertFalse(isDue(PollPace.MANY, nextNs + 1));
  }

  @Test
  void shouldPollAtOnceAgainAfterAnswersArrive() {
    assertTrue(isDue(PollPace.MANY, START_NS));
    assertFalse(isDue(PollPace.MANY, START_NS + 1));
    assertTrue(isDue(PollPace.MANY - 1, START_NS + 1));
  }
}
