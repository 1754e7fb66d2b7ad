package io.hotpair.engine.kernel.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Tests an outbox with a window of four, whose answers arrive out of order. */
class EarlyAnswersTest implements Outbox.Sender, SessionListener {
  private final Outbox outbox =
      new Outbox(
          4,
          Long.MAX_VALUE,
          new SendLimit(),
          Long.MAX_VALUE,
          Capacities.PRODUCTION.get(Capacity.RESENT_PER_POLL),
          this,
          this);
  private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[Long.BYTES]);
  private final List<String> answers = new ArrayList<>();

  private boolean offer() {
    return outbox.offer(bytes, 0, Long.BYTES, 0) != ClientSession.BACK_PRESSURED;
  }

  private boolean answer(long clientSequence, long answer) {
    bytes.putLong(0, answer);
    return outbox.onAnswer(
        new Reply()
            .header(Reply.Kind.ANSWER, 1, 1, clientSequence, 100 + clientSequence)
            .payload(bytes, 0, Long.BYTES),
        0);
  }

  @Override
  public boolean send(long clientSequence, DirectBuffer buffer, int offset, int length) {
    return true;
  }

  @Override
  public long position() {
    return 0;
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    answers.add(clientSequence + "=" + buffer.getLong(offset) + "@" + sequence + "/" + nodeId);
  }

  @Override
  public void onNoAnswer(long clientSequence, long sequence, int nodeId, String reason) {
    throw new IllegalStateException(reason);
  }

  @Override
  public void onSkipped(long number, long sequence, int nodeId) {
    onNoAnswer(number, sequence, nodeId, "skipped");
  }

  @Test
  void shouldDeliverEarlyAnswersInOperationOrder() {
    offer();
    offer();
    offer();
    answer(3, 33);
    answer(2, 22);
    assertEquals(List.of(), answers, "the first operation has no answer yet");

    answer(1, 11);

    assertEquals(List.of("1=11@101/1", "2=22@102/1", "3=33@103/1"), answers);
    assertTrue(outbox.isEmpty());
  }

  @Test
  void shouldTakeOnlyTheFirstAnswerToAnOperation() {
    offer();
    offer();
    assertTrue(answer(2, 22));
    assertFalse(answer(2, 22));
    assertTrue(answer(1, 11));
    assertFalse(answer(1, 11));
    assertFalse(answer(3, 33), "never offered");
  }

  @Test
  void shouldBeFullWhileTheOldestOfAWindowIsUnanswered() {
    for (int i = 0; i < 4; i++) {
      assertTrue(offer());
    }
    answer(4, 44);
    assertFalse(offer());
    answer(1, 11);
    assertTrue(offer());
  }
}
