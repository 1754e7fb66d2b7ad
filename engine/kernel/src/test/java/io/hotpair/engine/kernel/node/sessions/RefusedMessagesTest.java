package io.hotpair.engine.kernel.node.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.state.AnswerChannel.Result;
import io.hotpair.engine.kernel.state.AnswerChannel.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class RefusedMessagesTest {
  private static final int TOO_LONG = 100;

  private long nowNs;
  private final RefusedMessages refused =
      new RefusedMessages(new RefusedMessages.Budget(() -> nowNs, Capacities.PRODUCTION));
  private final List<Long> sent = new ArrayList<>();

  private void keep(long number, int length) {
    refused.add(Status.CHECKSUMS, number, 0, new UnsafeBuffer(new byte[length]), length);
  }

  private Result send(RefusedMessages.Message message) {
    if (message.payload().capacity() == TOO_LONG) {
      return Result.BACK_PRESSURED;
    }
    sent.add(message.number());
    return Result.SENT;
  }

  @Test
  void shouldSendOthersPastAMessageThatFindsNoRoom() {
    keep(1, TOO_LONG);
    keep(2, 8);
    keep(3, 8);

    refused.send(this::send);
    refused.send(this::send);

    assertEquals(List.of(2L, 3L), sent);
    assertFalse(refused.isEmpty());
  }

  @Test
  void shouldFreeAMessageThatNeverFindsRoom() {
    keep(1, TOO_LONG);
    nowNs += TimeUnit.SECONDS.toNanos(5);

    refused.send(this::send);

    assertTrue(refused.isEmpty());
  }
}
