package io.hotpair.engine.kernel.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class AnswerAckPolicyTest {
  private static final long SECOND_ANSWER_NS = 2_000;

  private final AnswerAckPolicy policy = new AnswerAckPolicy(SECOND_ANSWER_NS);

  @Test
  void shouldAcknowledgeOftenEnoughWithOperations() {
    int said = 0;
    for (long nowNs = 1; nowNs <= 10 * SECOND_ANSWER_NS; nowNs += 100) {
      long answered = nowNs / 100;
      assertFalse(policy.isDue(answered, false, nowNs), () -> "at " + answered);
      if (policy.isDue(answered, true, nowNs)) {
        policy.onAcknowledged(answered, nowNs);
        said++;
      }
    }
    assertEquals(39, said, "four times before a second answer comes");
  }

  @Test
  void shouldAcknowledgeSeparatelyOnlyForManyAnswers() {
    policy.onAcknowledged(100, 0);
    assertFalse(policy.isDue(107, false, SECOND_ANSWER_NS));
    assertFalse(policy.isDue(108, false, SECOND_ANSWER_NS / 2 - 1));
    assertTrue(policy.isDue(108, false, SECOND_ANSWER_NS / 2));
  }

  @Test
  void shouldNotAcknowledgeTwiceOrWhenAllNodesAnswerImmediately() {
    policy.onAcknowledged(100, 0);
    assertFalse(policy.isDue(100, true, SECOND_ANSWER_NS));
    assertFalse(new AnswerAckPolicy(0).isDue(100, true, SECOND_ANSWER_NS));
  }
}
