package io.hotpair.fix;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** The MsgSeqNums after a loss of history, and how a gateway learns them. */
class RecoveryTest {
  private final Recovery recovery = new Recovery();

  @Test
  void shouldProposeGrowingJumpsWithinHalfOfA32BitNumber() {
    assertEquals(
        List.of(7L, 1_007L, 10_007L, 100_007L, 1_000_007L, 10_000_007L, 10_000_007L),
        Stream.generate(() -> recovery.propose(7, -1)).limit(7).toList());
    assertEquals(1 << 30, recovery.propose(1 << 30, -1));
  }

  @Test
  void shouldProposeTheExpectedNumberUnlessItIsUsed() {
    assertEquals(50, recovery.propose(7, 50));
    assertEquals(7, recovery.propose(7, 1));
  }

  @Test
  void shouldMapOutputsAndMessagesBothWays() {
    Numbering numbering = new Numbering(9, 4, 2, 0, 100);
    List<Long> outputs = List.of(9L, 4L, 5L, 10L);
    List<Long> messages = List.of(100L, 101L, 102L, 103L);
    assertEquals(messages, outputs.stream().map(numbering::messageOf).toList());
    assertEquals(outputs, messages.stream().map(numbering::outputOf).toList());
  }

  private static int lengthOfHistory(long first, KeptMessages kept) {
    SessionHistory history =
        new SessionHistory(new Numbering(9, 4, 2, 3, first), 5, 6, 7, 8, 1, kept);
    UnsafeBuffer buffer = new UnsafeBuffer(new byte[256]);
    int length = history.write(buffer, 0);
    assertEquals(history, SessionHistory.read(buffer, 0, length));
    return length;
  }

  @Test
  void shouldLengthenTheLogonAnswerOnlyAfterARecovery() {
    assertEquals(SessionHistory.LENGTH, lengthOfHistory(1, KeptMessages.NONE));
    assertEquals(
        lengthOfHistory(2, KeptMessages.NONE),
        lengthOfHistory(1, KeptMessages.before(4, Numbering.NEVER_RESET)));
  }
}
