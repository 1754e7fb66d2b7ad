package io.hotpair.engine.kernel.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.state.NameRequest;
import io.hotpair.engine.service.Operation;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.testing.NoSnapshots;
import java.nio.file.Path;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests unsequenced queries. */
class QueryHandlerTest {
  private static final UnsafeBuffer QUERY = new UnsafeBuffer(new byte[3]);

  @TempDir private Path directory;

  @Test
  void shouldNotAnswerFromAStateOlderThanWhatTheClientHasSeen() {
    try (LonePrimary primary = new LonePrimary(directory, new ScriptedService())) {
      primary.open(5);
      primary.pass(LonePrimary.TURN_NS);
      long applied = primary.node.applied();
      ask(primary, 1, applied);
      ask(primary, 2, applied + 1); // only a lost history can have that record
      assertEquals(
          List.of("SESSION_OPENED 5.0", "QUERY_ANSWERED 5.1", "SESSION_CLOSED 5.0"), primary.sent);
    }
  }

  @Test
  void shouldNotAnswerASessionThatHasLostItsName() {
    try (LonePrimary primary = new LonePrimary(directory, new ScriptedService())) {
      primary.open(5);
      name(primary, NameAction.OPEN);
      ask(primary, 1, 0);
      name(primary, NameAction.RELEASE);
      ask(primary, 2, 0);
      assertEquals(
          List.of("QUERY_ANSWERED 5.1"),
          primary.sent.stream().filter(each -> each.startsWith("QUERY")).toList());
    }
  }

  @Test
  void shouldNotRunAFailedQueryAgainForARepeat() {
    int[] runs = {0};
    NoSnapshots service =
        onEachQuery(() -> {
          if (++runs[0] != 2) {
            throw new OutOfMemoryError();
          }
        });
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      for (long number : new long[] {1, 1, 2, 4, 3, 1, 3, 4, 300, 4}) {
        ask(primary, number, 0);
      }
      assertEquals(5, runs[0]);
      assertEquals(9, primary.sent.stream().filter(it -> it.startsWith("QUERY_REFUSED")).count());
      assertTrue(primary.sent.contains("QUERY_ANSWERED 5.2"));
    }
  }

  @Test
  void shouldNotRunASlowQueryAgainForTheRepeatsThatWaitedBehindIt() {
    LonePrimary[] node = new LonePrimary[1];
    NoSnapshots service = onEachQuery(() -> node[0].nowNs += 300_000_000);
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      node[0] = primary;
      primary.open(5);
      for (long number : new long[] {1, 2, 1, 2, 1}) {
        ask(primary, number, 0);
      }
      primary.pass(300_000_000);
      ask(primary, 1, 0); // its answer was lost

      assertEquals(
          List.of("QUERY_ANSWERED 5.1", "QUERY_ANSWERED 5.2", "QUERY_ANSWERED 5.1"),
          primary.sent.stream().filter(each -> each.startsWith("QUERY")).toList());
    }
  }

  private static NoSnapshots onEachQuery(Runnable action) {
    return new NoSnapshots() {
      @Override
      public int onOperation(Operation operation, MutableDirectBuffer answer) {
        return 0;
      }

      @Override
      public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
        action.run();
        return 0;
      }
    };
  }

  private static void name(LonePrimary primary, NameAction action) {
    DirectBuffer request = new NameRequest(action, "alice", 0, 5, 0).encode();
    primary.hear(ingress -> ingress.sessions().onSessionName(5, request, 0, request.capacity()));
    primary.pass(LonePrimary.TURN_NS);
  }

  private static void ask(LonePrimary primary, long number, long atLeast) {
    primary.hear(
        ingress -> ingress.queries().onLocalQuery(5, number, atLeast, true, null, QUERY, 0, 3));
    primary.pass(LonePrimary.TURN_NS);
  }
}
