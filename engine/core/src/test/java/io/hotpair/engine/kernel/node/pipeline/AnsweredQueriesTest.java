package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class AnsweredQueriesTest {
  private static final long MS = 1_000_000;

  private final AnsweredQueries answered = new AnsweredQueries();

  @Test
  void shouldCoverCopiesThatWaitedInTheNetworkBehindAnotherSlowQuery() {
    answered.add(5, 1, 10, 10, -5_000 * MS, -4_000 * MS);
    answered.add(6, 1, 11, 11, -4_000 * MS, -3_000 * MS);

    assertTrue(answered.covers(5, 1, 12, -2_901 * MS));
    assertFalse(answered.covers(5, 2, 12, -2_901 * MS));
    assertFalse(answered.covers(5, 1, 12, -2_900 * MS), "the answer may be lost");
  }

  @Test
  void shouldRunALaterCopyAlthoughOtherQueriesTakeAllTheTime() {
    answered.add(5, 1, 10, 12, -100 * MS, 0);
    answered.add(6, 1, 11, 13, 0, 4_999 * MS);

    assertTrue(answered.covers(5, 1, 13, 4_999 * MS));
    assertFalse(answered.covers(5, 1, 13, 5_000 * MS), "the answer may be lost");
    assertTrue(answered.covers(5, 1, 12, 5_000 * MS), "this copy was already in the ring");
  }

  @Test
  void shouldKeepTheQueriesOfManySessionsAndReuseTheirEntries() {
    for (long number = 1; number <= 20; number++) {
      long position = 1_000 * number;
      for (long session = 1; session <= 100; session++) {
        answered.add(session, number, position, position + 500, 0, 0);
      }
      for (long session = 1; session <= 100; session++) {
        assertTrue(answered.covers(session, number, position + 500, 0));
        assertFalse(answered.covers(session, number, position + 501, 0));
      }
    }
  }
}
