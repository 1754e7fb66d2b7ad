package io.hotpair.engine.kernel.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.node.sessions.ClientPath;
import io.hotpair.journal.sbe.RecordKind;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A backlog is no failure (L5). */
class BacklogTest {
  private static final long BUSY = 5;
  private static final long OTHER = 6;
  private static final long SECOND_NS = 1_000_000_000L;
  private static final UnsafeBuffer OPERATION = ScriptedService.operation(8, 0);

  @TempDir private Path directory;
  private final ScriptedService service = new ScriptedService();
  private LonePrimary primary;
  private long offered;

  @BeforeEach
  void start() {
    primary = new LonePrimary(directory, service);
    primary.open(BUSY);
    primary.open(OTHER);
    primary.offer(OTHER, 1, OPERATION);
    drain();
    primary.sent.clear();
  }

  @AfterEach
  void stop() {
    primary.close();
  }

  /** Offers operations until the ring takes no more from clients. */
  private void fill() {
    primary.hear(ingress -> {
      while (ingress
          .operations()
          .onOffer(ClientPath.DIRECT, BUSY, offered + 1, OPERATION, 0, OPERATION.capacity())) {
        offered++;
      }
    });
    primary.node.onDuty(primary.nowNs);
  }

  private void drain() {
    for (int i = 0; i < LonePrimary.RING_SIZE; i++) {
      primary.pass(LonePrimary.TURN_NS);
    }
  }

  private void query(long sessionId, long number, boolean isAgain) {
    primary.hear(ingress ->
        ingress.queries().onLocalQuery(sessionId, number, 0, isAgain, null, OPERATION, 0, 0));
  }

  private long count(String beginning) {
    return primary.sent.stream().filter(message -> message.startsWith(beginning)).count();
  }

  @Test
  void shouldAnswerAProbeAQueryAndARepeatBehindAFullRingOnceEach() {
    fill();
    for (int round = 0; round < 50; round++) {
      for (long number = 1; number <= offered; number++) {
        primary.offer(BUSY, number, OPERATION);
      }
      primary.open(OTHER);
      primary.offer(OTHER, 1, OPERATION);
      query(OTHER, 1, round > 0);
    }
    drain();

    assertEquals(
        List.of("SESSION_OPENED 6.0", "REPEAT 6.1", "QUERY_ANSWERED 6.1"),
        primary.sent.stream().filter(message -> !message.startsWith("OK 5.")).toList());
    assertEquals(offered, count("OK 5."));
  }

  @Test
  void shouldRunAQueryAgainOnceItsCopyHasLeftTheRing() {
    query(OTHER, 1, false);
    drain();
    query(OTHER, 1, true);
    drain();

    assertEquals(2, count("QUERY_ANSWERED 6.1"), "the first answer may be lost");
  }

  @Test
  void shouldSequenceOneCopyOfALinearizableQuery() {
    for (int round = 0; round < 50; round++) {
      boolean isAgain = round > 0;
      primary.hear(
          ingress -> ingress.queries().onSequencedQuery(OTHER, 1, isAgain, OPERATION, 0, 0));
    }
    drain();

    assertEquals(1, primary.kinds().stream().filter(RecordKind.QUERY::equals).count());
  }

  @Test
  void shouldLeaveRoomForALoginWhileQueriesFloodTheRing() {
    fill();
    for (long number = 1; number <= LonePrimary.RING_SIZE; number++) {
      query(BUSY, number, false);
    }
    primary.offer(OTHER, 1, OPERATION);
    drain();

    assertEquals(LonePrimary.RING_SIZE / 8 * 3 / 4, count("QUERY_ANSWERED"));
    assertEquals(1, count("REPEAT 6.1"));
  }

  @Test
  void shouldReportABacklogOnlyWhileItShrinks() {
    fill();
    for (int i = 0; i < 4; i++) {
      watch(SECOND_NS);
    }
    primary.stageNs = SECOND_NS / 100;
    primary.node.apply();
    assertEquals(0, count("BACKLOG"), "a stalled primary must not pass for a busy one");

    watch(SECOND_NS);
    primary.node.apply();
    assertEquals(1, count("BACKLOG 6.0"));
  }

  @Test
  void shouldReportTheBacklogBehindAFullRingThatTurnsOverQuickly() {
    watch(SECOND_NS);
    fill();
    drain();
    fill();
    assertEquals(0, count("BACKLOG"));
    watch(SECOND_NS);
    primary.node.apply();
    assertEquals(1, count("BACKLOG 6.0"));
  }

  private void watch(long ns) {
    primary.nowNs += ns;
    primary.node.onDuty(primary.nowNs);
    primary.hear(ingress -> {});
  }

  @Test
  void shouldSendWhatAFullStreamHasRefusedWithoutAnotherRequest() {
    primary.areClientsFull = true;
    query(OTHER, 1, false);
    primary.hear(ingress -> ingress.sessions().onSessionClose(BUSY));
    drain();
    query(OTHER, 1, true);
    drain();
    assertTrue(primary.sent.isEmpty());

    primary.areClientsFull = false;
    drain();
    assertEquals(Set.of("QUERY_ANSWERED 6.1", "SESSION_CLOSED 5.0"), Set.copyOf(primary.sent));
    assertEquals(2, primary.sent.size());
    assertFalse(service.told.contains("close 6"));
  }
}
