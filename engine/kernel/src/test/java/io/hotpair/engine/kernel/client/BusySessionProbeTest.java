package io.hotpair.engine.kernel.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** Only a probe shows a primary that it has lost operations, as after a forced promotion. */
class BusySessionProbeTest extends SessionFixture {
  @Test
  void shouldStillProbeLateInAnOutage() {
    receiveAnswer(1);
    passWithProbeResponses(10_000);
    probes.clear();

    passWithProbeResponses(1_000);

    assertEquals(List.of(1L, 1L), probes);
  }

  @Test
  void shouldProbeAlthoughThePrimaryReportsABacklog() {
    receiveAnswer(1);
    for (int i = 0; i < 20; i++) {
      probes.clear();
      pass(500);
      receive(Reply.Kind.BACKLOG, 0, 1, new UnsafeBuffer(new byte[20]));
    }

    assertEquals(List.of(1L), probes);
    assertEquals(0, session.silenceNs());
  }

  @Test
  void shouldTimeOutAlthoughANodeRespondsToProbes() {
    receiveAnswer(1);
    passWithProbeResponses(60_000);
    assertEquals(List.of("answer 1"), told);

    passWithProbeResponses(100);

    assertEquals(List.of("answer 1", "no answer for 60000 ms"), told);
  }

  @Test
  void shouldTimeOutIfAQueryIsAnsweredOnlyFromAnOlderState() {
    List.of(1, 2, 3).forEach(this::receiveAnswer);
    UnsafeBuffer any = new UnsafeBuffer(new byte[1]);
    receive(Reply.Kind.QUERY_ANSWER, session.query(any, 0, 1, QueryMode.LINEARIZABLE), 900, any);
    long query = session.query(any, 0, 1, QueryMode.LINEARIZABLE);
    told.clear();

    for (int second = 0; second <= 60; second++) {
      assertEquals(List.of(), told);
      receive(Reply.Kind.QUERY_ANSWER, query, 100, any);
      passWithProbeResponses(1_000);
    }

    assertEquals(List.of("no answer for 60000 ms"), told);
  }

  private void passWithProbeResponses(long ms) {
    for (long passed = 0; passed < ms; passed += 100) {
      pass(100);
      receiveOpened();
    }
  }
}
