package io.hotpair.engine.kernel.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Queue;
import java.util.Set;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/**
 * Tests the outbox against a fake primary. Like {@code OperationFeed}, the fake accepts operations
 * only in order, and answers after a delay. One turn is 100 microseconds.
 */
class OutboxTest implements Outbox.Sender, SessionListener {
  private static final long TURN_NS = 100_000;
  private static final long SEND_AGAIN_NS = 200_000_000;
  private static final int SILENCE_TURNS = (int) (SEND_AGAIN_NS / TURN_NS);
  private static final int WINDOW = 4096;

  private static final long REACH = 1_000_000;

  private final Outbox outbox =
      new Outbox(
          WINDOW,
          REACH,
          new SendLimit(),
          SEND_AGAIN_NS,
          Capacities.PRODUCTION.get(Capacity.RESENT_PER_POLL),
          this,
          this);
  private final UnsafeBuffer bytes = new UnsafeBuffer(new byte[Long.BYTES]);
  private final Queue<Long> answers = new ArrayDeque<>();
  private final Set<DirectBuffer> seenBuffers = Collections.newSetFromMap(new IdentityHashMap<>());
  private long nowNs;
  private long taken;
  private long handedOver;
  private long toLose;
  private boolean hasRoom = true;
  private long position;

  @Override
  public boolean send(long clientSequence, DirectBuffer buffer, int offset, int length) {
    if (!hasRoom) {
      return false;
    }
    assertEquals(clientSequence, buffer.getLong(offset), "the operation's own bytes");
    seenBuffers.add(buffer);
    if (clientSequence == toLose) {
      toLose = 0;
    } else if (clientSequence == taken + 1) {
      taken++;
      answers.add(clientSequence);
    }
    return true;
  }

  @Override
  public long position() {
    return position;
  }

  @Override
  public void onAnswer(
      long clientSequence, long sequence, int nodeId, DirectBuffer buffer, int offset, int length) {
    assertEquals(handedOver + 1, clientSequence);
    handedOver = clientSequence;
    seenBuffers.add(buffer);
  }

  @Override
  public void onNoAnswer(long clientSequence, long sequence, int nodeId, String reason) {
    throw new IllegalStateException(reason);
  }

  @Override
  public void onSkipped(long number, long sequence, int nodeId) {
    onNoAnswer(number, sequence, nodeId, "skipped");
  }

  private boolean offer() {
    long clientSequence = handedOver + outbox.size() + 1;
    bytes.putLong(0, clientSequence);
    return outbox.offer(bytes, 0, Long.BYTES, nowNs) == clientSequence;
  }

  /**
   * Offers one operation per turn, and answers all accepted operations except the last {@code
   * lateness}.
   */
  private void run(int turns, int lateness) {
    for (int i = 0; i < turns; i++) {
      nowNs += TURN_NS;
      while (answers.size() > lateness) {
        answer(answers.remove());
      }
      outbox.onTime(nowNs);
      offer();
    }
  }

  private boolean answer(long clientSequence) {
    return outbox.onAnswer(
        new Reply()
            .header(Reply.Kind.ANSWER, 0, 1, clientSequence, clientSequence)
            .payload(bytes, 0, Long.BYTES),
        nowNs);
  }

  @Test
  void shouldNotResendOperationsThatAreOnlyLate() {
    int lateness = 0;
    while (lateness < SILENCE_TURNS + SILENCE_TURNS / 2) {
      run(2, lateness++);
    }
    run(5 * SILENCE_TURNS, lateness);
    assertTrue(outbox.size() > SILENCE_TURNS, "the oldest waits for longer than the silence");
    assertEquals(0, outbox.sentAgain());
  }

  @Test
  void shouldCatchUpAfterOneTimeoutWhenAnOperationWasLostUnderLoad() {
    toLose = 1000;
    run(1000 + SILENCE_TURNS, 0);
    assertEquals(999, handedOver);
    run(SILENCE_TURNS, 0);
    assertTrue(outbox.size() <= 1, () -> outbox.size() + " operations are unanswered");
    long sentAgain = outbox.sentAgain();
    assertTrue(sentAgain >= SILENCE_TURNS, () -> sentAgain + " were sent again");
    run(5 * SILENCE_TURNS, 0);
    assertEquals(sentAgain, outbox.sentAgain());
    assertTrue(outbox.size() <= 1, () -> outbox.size() + " operations are unanswered");
  }

  @Test
  void shouldResumeResendingAfterBackPressure() {
    toLose = 1;
    run(1000, 0);
    hasRoom = false;
    run(SILENCE_TURNS, 0);
    assertEquals(0, outbox.sentAgain());
    assertFalse(offer(), "nothing new goes before what is to be sent again");
    hasRoom = true;
    run(SILENCE_TURNS / 2, 0);
    assertEquals(1000, outbox.sentAgain());
    assertTrue(outbox.size() <= 1, () -> outbox.size() + " operations are unanswered");
  }

  @Test
  void shouldResendOnlyOnceEvenIfTheNewAnswersAreLate() {
    toLose = 1;
    run(1000, 0);
    hasRoom = false;
    run(SILENCE_TURNS, 0);
    hasRoom = true;
    run(SILENCE_TURNS / 2, 300);
    assertEquals(1000, outbox.sentAgain());
  }

  @Test
  void shouldGiveAnOperationItsFullTimeoutAfterAPause() {
    run(10, 0);
    answer(answers.remove());
    assertTrue(outbox.isEmpty());
    nowNs += 10 * SEND_AGAIN_NS;
    toLose = 11;
    assertTrue(offer());
    nowNs += SEND_AGAIN_NS;
    outbox.onTime(nowNs);
    assertEquals(0, outbox.sentAgain());
    outbox.onTime(nowNs + 1);
    assertEquals(1, outbox.sentAgain());
  }

  @Test
  void shouldLimitTheBytesSentAfterTheOldestUnansweredOperation() {
    assertTrue(offer());
    position += REACH;
    assertTrue(offer());
    position++;
    assertFalse(offer(), "the first one is too far behind");
    answer(answers.remove());
    assertTrue(offer());
    position += 2 * REACH;
    assertFalse(offer());
    answer(answers.remove());
    answer(answers.remove());
    assertTrue(offer(), "nothing is unanswered");
  }

  @Test
  void shouldNotResendAnOperationThatWasAnsweredEarly() {
    run(10, WINDOW);
    for (long early = 2; early <= 9; early++) {
      assertTrue(answer(early));
    }
    nowNs += SEND_AGAIN_NS;
    outbox.onTime(nowNs);
    assertEquals(2, outbox.sentAgain(), "the first and the tenth");
  }

  @Test
  void shouldIgnoreADuplicateAnswer() {
    assertTrue(offer());
    assertTrue(answer(1));
    assertFalse(answer(1));
    assertEquals(1, handedOver);
  }

  @Test
  void shouldNotKeepALargeBufferInEachSlot() {
    int length = 1 << 16;
    UnsafeBuffer large = new UnsafeBuffer(new byte[length]);
    for (long first = 1; first < 200; first += 2) {
      for (long number = first; number <= first + 1; number++) {
        large.putLong(0, number);
        assertEquals(number, outbox.offer(large, 0, length, nowNs));
      }
      nowNs += 2 * SEND_AGAIN_NS;
      outbox.onTime(nowNs); // resends from the outbox's own buffers
      outbox.onAnswer(
          new Reply().header(Reply.Kind.ANSWER, 0, 1, first + 1, 0).payload(large, 0, length),
          nowNs);
      outbox.onAnswer(
          new Reply().header(Reply.Kind.ANSWER, 0, 1, first, 0).payload(large, 0, length), nowNs);
    }
    assertEquals(200, outbox.sentAgain());
    assertEquals(
        4, seenBuffers.size(), "the caller's, two for operations, one for an early answer");
  }

  @Test
  void shouldNeedOnlyAsManySlotsAsOperationsAreInFlight() {
    while (handedOver < 2 * WINDOW) {
      assertTrue(offer());
      assertTrue(offer());
      nowNs += 2 * SEND_AGAIN_NS;
      outbox.onTime(nowNs); // resends from the outbox's own buffers
      assertTrue(answer(answers.remove()));
      assertTrue(answer(answers.remove()));
    }
    assertEquals(3, seenBuffers.size(), "the caller's, and two for operations");
  }
}
