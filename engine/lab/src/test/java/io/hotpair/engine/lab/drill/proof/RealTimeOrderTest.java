package io.hotpair.engine.lab.drill.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Optional;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class RealTimeOrderTest {
  private final ClientHistory one = client(1);
  private final ClientHistory other = client(2);

  private static ClientHistory client(long sessionId) {
    return new ClientHistory(sessionId, new AnswerLog(4), () -> null, false);
  }

  private static void offer(ClientHistory client, long sequence, long record, long atNs) {
    client.answers().onOffered(sequence, atNs);
    client.answers().recorded(sequence, record);
  }

  private static void answer(ClientHistory client, long sequence, long atNs) {
    client.answers().onAnswer(sequence, 0, atNs, new UnsafeBuffer(new byte[1]), 0, 1);
  }

  private Optional<String> violation() {
    return RealTimeOrder.violation(List.of(one, other));
  }

  @Test
  void shouldAllowAnyOrderOfConcurrentOperations() {
    offer(one, 1, 12, 100);
    offer(other, 1, 11, 150);
    answer(one, 1, 200);
    answer(other, 1, 190);
    offer(one, 2, 13, 210);
    assertEquals(Optional.empty(), violation());
  }

  @Test
  void shouldReportAViolationOfRealTimeOrder() {
    offer(one, 1, 12, 100);
    answer(one, 1, 200);
    offer(other, 1, 11, 201);
    assertEquals(
        Optional.of(
            "operation 1 of session 2 (record 11) was offered after the answer to operation 1 of"
                + " session 1 (record 12) was received"),
        violation());
  }

  @Test
  void shouldSkipOperationsThatAreInNoJournal() {
    one.answers().onOffered(1, 500);
    offer(other, 1, 11, 100);
    answer(other, 1, 200);
    assertEquals(Optional.empty(), violation());
  }
}
