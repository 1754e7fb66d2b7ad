package io.hotpair.engine.kernel.client;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class SendLimitTest {
  private static final long REACH = 1_000;

  private final SendLimit limit = new SendLimit();
  private long position;
  private long nowNs;

  private boolean send(int length, boolean isOnlyOne) {
    boolean isAllowed = limit.allows(position, REACH, isOnlyOne, nowNs);
    if (isAllowed) {
      limit.onSent(position, length, REACH, nowNs);
      position += length;
    }
    return isAllowed;
  }

  @Test
  void shouldLimitAllSessionsTogetherUntilAnAnswerConfirmsTheStream() {
    assertTrue(send(600, true));
    assertTrue(send(600, true));
    assertFalse(send(1, false));
    limit.onAnswered(0, 600);
    assertTrue(send(600, false));
    assertFalse(send(1, false));
  }

  @Test
  void shouldLetOthersPassASessionThatNeverReadsItsAnswers() {
    assertTrue(send(2_000, true));
    assertTrue(send(50, true));
    assertFalse(send(50, true), "but not a thousand sessions at once");
    nowNs += 5_000;
    assertTrue(send(50, true));

    limit.onAnswered(2_000, 50);
    assertTrue(send(50, false), "that answer has confirmed the silent session's operation too");
  }

  @Test
  void shouldNotCountTheKeepAlivesOfAnIdleStream() {
    assertTrue(send(50, true));
    limit.onAnswered(0, 50);
    position += 10 * REACH;
    assertTrue(send(50, true) && send(50, false));
  }
}
