package io.hotpair.engine.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.internal.client.Deliveries;
import io.hotpair.engine.kernel.client.SessionListener;
import io.hotpair.engine.kernel.outputs.OutputMerge;
import io.hotpair.engine.kernel.outputs.OutputRecords;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class RedeliveryTest {
  private static final long SECOND_NS = 1_000_000_000;

  private final Error failure = new AssertionError("the database is down");
  private final List<String> accepted = new ArrayList<>();
  private boolean isClosed;
  private boolean isThrowing;
  private final Deliveries deliveries = new Deliveries(() -> isClosed);
  private final Listener listener = new Listener();
  private final SessionListener answers = new RedeliveredAnswers(listener, deliveries);
  private final OutputMerge merge = OutputListenerAdapter.merge(0, 0, listener, deliveries);

  private void assertPollThrows() {
    assertSame(failure, assertThrows(AssertionError.class, deliveries::throwFailure));
  }

  @Test
  void shouldRepeatEveryKindOfAnswerInOrderWithItsBytes() {
    UnsafeBuffer network = new UnsafeBuffer(new byte[2]);
    isThrowing = true;
    network.putByte(1, (byte) 7);
    answers.onAnswer(1, 10, 0, network, 1, 1);
    isThrowing = false;
    network.putByte(1, (byte) 8);
    answers.onQueryAnswer(1, 10, 0, network, 1, 1);
    answers.onNoAnswer(2, 11, 0, "too long");
    answers.onQueryRefused(2, "unknown");
    answers.onSessionLost("timeout");
    network.putByte(1, (byte) 9);
    assertPollThrows();
    assertEquals(List.of(), accepted);
    assertEquals(2, deliveries.count(Deliveries.Kind.ANSWER));
    assertEquals(2, deliveries.count(Deliveries.Kind.QUERY_ANSWER));

    isThrowing = true;
    assertEquals(0, deliveries.redeliver(10));
    assertPollThrows();
    isThrowing = false;
    assertEquals(5, deliveries.redeliver(10));
    deliveries.throwFailure();
    assertEquals(
        List.of("answer 1: 7", "query 1: 8", "too long", "unknown", "lost: timeout"), accepted);
    assertEquals(0, deliveries.count(Deliveries.Kind.ANSWER));
  }

  @Test
  void shouldThrowEachFailureOnceThatTheListenerDoesNotHandle() {
    AnswerListener plain =
        new AnswerListener() {
          @Override
          public void onAnswer(
              long number, long sequence, int node, DirectBuffer buffer, int offset, int length) {
            accepted.add("answer " + number);
          }

          @Override
          public void onSessionLost(String reason) {}
        };
    SessionListener session = new RedeliveredAnswers(plain, deliveries);
    session.onNoAnswer(1, 10, 0, "too long");
    session.onSkipped(2, 11, 0);
    session.onQueryRefused(1, "unknown");
    session.onAnswer(3, 12, 0, new UnsafeBuffer(0, 0), 0, 0);

    assertThrows(ResponseUnavailableException.class, deliveries::throwFailure);
    for (var reason :
        List.of(NotAppliedException.Reason.SKIPPED, NotAppliedException.Reason.REFUSED)) {
      deliveries.redeliver(10);
      assertEquals(
          reason, assertThrows(NotAppliedException.class, deliveries::throwFailure).reason());
    }
    deliveries.redeliver(10);
    deliveries.throwFailure();
    assertEquals(List.of("answer 3"), accepted);
  }

  @Test
  void shouldKeepThePositionBeforeAnOutputUntilItIsAccepted() {
    merge.onUpTo(0, 0, 0);
    merge.onOutput(0, OutputRecords.output(1, 1, 0), 0);
    isThrowing = true;
    merge.onOutput(0, OutputRecords.output(2, 2, 1), 0);
    isThrowing = false;
    merge.onOutput(1, OutputRecords.output(2, 2, 1), 0);
    merge.onOutput(0, OutputRecords.output(3, 2, 2), 0);
    assertPollThrows();
    assertEquals(2, deliveries.firstOutput().number());
    assertEquals(1, deliveries.firstOutput().previousEpoch());

    assertEquals(1, deliveries.redeliver(1));
    assertEquals(3, deliveries.firstOutput().number());
    assertEquals(1, deliveries.redeliver(10));
    assertNull(deliveries.firstOutput());
    assertEquals(List.of("output 1", "output 2 again", "output 3"), accepted);
  }

  @Test
  void shouldAskAgainAboutAGapIfTheListenerThrows() {
    merge.onUpTo(0, 9, 0);
    isThrowing = true;
    merge.onGone(0, 5, 0);
    merge.onGone(0, 5, SECOND_NS);
    assertPollThrows();
    assertEquals(0, merge.number());
    assertFalse(merge.isStopped());

    isThrowing = false;
    merge.onGone(0, 5, 2 * SECOND_NS);
    merge.onGone(0, 5, 3 * SECOND_NS);
    assertEquals(List.of("gone 1 to 4"), accepted);
    assertEquals(4, merge.number());
  }

  @Test
  void shouldCallNoListenerAfterClose() {
    merge.onUpTo(0, 0, 0);
    isClosed = true;
    merge.onOutput(0, OutputRecords.output(1, 1, 0), 0);
    assertEquals(0, deliveries.redeliver(10));
    assertEquals(List.of(), accepted);
    assertEquals(1, deliveries.firstOutput().number());
  }

  private final class Listener implements AnswerListener, OutputListener {
    private void accept(String call) {
      if (isThrowing) {
        throw failure;
      }
      accepted.add(call);
    }

    @Override
    public void onAnswer(long number, long sequence, int node, DirectBuffer in, int at, int size) {
      accept("answer " + number + ": " + in.getByte(at));
    }

    @Override
    public void onQueryAnswer(
        long number, long sequence, int node, DirectBuffer in, int at, int size) {
      accept("query " + number + ": " + in.getByte(at));
    }

    @Override
    public void onNoAnswer(long clientSequence, long sequence, int nodeId, String reason) {
      accept(reason);
    }

    @Override
    public void onQueryRefused(long query, String reason) {
      accept(reason);
    }

    @Override
    public void onSessionLost(String reason) {
      accept("lost: " + reason);
    }

    @Override
    public void onOutput(Output output) {
      accept("output " + output.number() + (output.possibleRepeat() ? " again" : ""));
    }

    @Override
    public boolean onGone(long from, long to) {
      accept("gone " + from + " to " + to);
      return true;
    }
  }
}
