package io.hotpair.engine.kernel.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StreamAcksTest {
  private static final long CLUSTER = 3;
  private static final long DELAY_NS = 10_000_000;

  private final StreamAcks acks = new StreamAcks();
  private final List<String> sent = new ArrayList<>();
  private final SessionPort port =
      (SessionPort)
          Proxy.newProxyInstance(
              SessionPort.class.getClassLoader(),
              new Class<?>[] {SessionPort.class},
              (proxy, method, arguments) -> sent.add(arguments[1] + " by " + arguments[2]));

  @Test
  void shouldTakeChargeOnlyOfSeveralSessions() {
    acks.onSession(CLUSTER, DELAY_NS);
    assertFalse(acks.isInCharge());
    acks.onSession(CLUSTER, DELAY_NS);
    assertTrue(acks.isInCharge());
  }

  @Test
  void shouldStepBackForASessionThatWantsBothAnswers() {
    acks.onSession(CLUSTER, 0);
    acks.onSession(CLUSTER, DELAY_NS);
    acks.onSession(CLUSTER, DELAY_NS);
    assertFalse(acks.isInCharge());
  }

  @Test
  void shouldNotMixTheRecordsOfTwoClusters() {
    acks.onSession(CLUSTER, DELAY_NS);
    acks.onSession(CLUSTER + 1, DELAY_NS);
    assertFalse(acks.isInCharge());
  }

  @Test
  void shouldReportTheHighestRecordSinceItsLastReport() {
    acks.onSession(CLUSTER, DELAY_NS);
    acks.onAnswer(90, 1, 1, 0);
    acks.onAnswer(80, 2, 0, 0);
    acks.acknowledge(port, 1, true, DELAY_NS);
    acks.onAnswer(7, 3, 0, DELAY_NS); // after a forced promotion
    acks.acknowledge(port, 2, true, DELAY_NS + 1);
    assertEquals(List.of("90 by 1"), sent);

    acks.acknowledge(port, 2, true, 2 * DELAY_NS);
    acks.acknowledge(port, 2, true, 3 * DELAY_NS);
    assertEquals(List.of("90 by 1", "7 by 0"), sent);
  }

  @Test
  void shouldStepBackWhileAnswersArriveOutOfOrder() {
    acks.onSession(CLUSTER, DELAY_NS);
    acks.onSession(CLUSTER, DELAY_NS);
    acks.onAnswer(10, 4, 1, 0);
    acks.onAnswer(30, 5, 1, 0);
    assertTrue(acks.isInCharge());

    acks.onAnswer(20, 6, 1, 5_000_000);
    assertFalse(acks.isInCharge());
    acks.onAnswer(40, 7, 1, 104_000_000);
    assertFalse(acks.isInCharge());
    acks.onAnswer(50, 8, 1, 105_000_000);
    assertTrue(acks.isInCharge());
  }

  @Test
  void shouldStayInChargeIfOnlyTheSessionsArePolledOutOfOrder() {
    acks.onSession(CLUSTER, DELAY_NS);
    acks.onSession(CLUSTER, DELAY_NS);
    acks.onAnswer(30, 3, 1, 0);
    acks.onAnswer(10, 1, 1, 0);
    acks.onAnswer(11, 1, 1, 0);
    acks.onAnswer(20, 2, 1, 0);
    assertTrue(acks.isInCharge());

    acks.onAnswer(50, 5, 1, 0);
    acks.onAnswer(60, 4, 1, 0);
    assertFalse(acks.isInCharge());
  }
}
