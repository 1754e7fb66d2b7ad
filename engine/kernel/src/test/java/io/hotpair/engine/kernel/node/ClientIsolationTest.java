package io.hotpair.engine.kernel.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.pipeline.InProcessAnswers;
import io.hotpair.engine.pipeline.InProcessIngress;
import io.hotpair.engine.service.ReplicatedService;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A problem that one client causes affects only that client, even after a restart. */
class ClientIsolationTest {
  private static final int TOO_LONG = ReplicatedService.MAX_ANSWER_LENGTH + 1;
  private static final UnsafeBuffer SHORT = ScriptedService.operation(8, 0);

  @TempDir private Path directory;
  private final ScriptedService service = new ScriptedService();

  @Test
  void shouldAnswerWithAReasonWhereTheAnswerIsTooLong() {
    UnsafeBuffer question = ScriptedService.operation(TOO_LONG, 0);
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      primary.offer(5, 1, question);
      primary.offer(5, 2, ScriptedService.operation(TOO_LONG - 1, 0));
      primary.pass(LonePrimary.TURN_NS);
      primary.offer(5, 1, question);
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(
          List.of("SESSION_OPENED 5.0", "NO_ANSWER 5.1", "OK 5.2", "NO_ANSWER 5.1"), primary.sent);
    }
    try (LonePrimary restarted = new LonePrimary(directory, new ScriptedService())) {
      restarted.offer(5, 1, question);
      restarted.offer(5, 1, question);
      restarted.offer(5, 3, SHORT);
      restarted.pass(LonePrimary.TURN_NS);
      assertTrue(restarted.sent.contains("NO_ANSWER 5.1"), restarted.sent.toString());
      assertTrue(restarted.sent.contains("OK 5.3"), restarted.sent.toString());
    }
  }

  @Test
  void shouldEvictLongAnswersAtTheSessionsByteLimit() {
    int window = 16;
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      for (int i = 1; i <= window + 1; i++) {
        primary.offer(5, i, ScriptedService.operation(TOO_LONG - 1, 0));
      }
      primary.pass(LonePrimary.TURN_NS);
      primary.sent.clear();
      primary.offer(5, 1, SHORT);
      primary.offer(5, window, SHORT);
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("NO_ANSWER 5.1", "REPEAT 5.16"), primary.sent);
      assertEquals(window + 1, service.count("operation"));
    }
  }

  @Test
  void shouldNotReopenAClosedSession() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      primary.offer(5, 1, SHORT);
      primary.hear(ingress -> ingress.sessions().onSessionClose(5));
      primary.open(5);
      primary.offer(5, 1, SHORT);
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("open 5", "operation 5.1", "close 5"), service.told);
    }
    ScriptedService again = new ScriptedService();
    try (LonePrimary restarted = new LonePrimary(directory, again)) {
      restarted.open(5);
      restarted.offer(5, 1, SHORT);
      restarted.pass(LonePrimary.TURN_NS);
      assertEquals(service.told, again.told);
      restarted.open(6);
      restarted.pass(LonePrimary.TURN_NS);
      assertEquals(1, again.count("open 6"));
    }
  }

  @Test
  void shouldTellAClientThatThereIsNoRoomForItsSession() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      for (int i = 1; i <= LonePrimary.MAX_SESSIONS + 1; i++) {
        primary.open(i);
        primary.pass(LonePrimary.TURN_NS);
      }
      assertEquals("SESSION_REFUSED 5.0", primary.sent.get(LonePrimary.MAX_SESSIONS));
      primary.hear(ingress -> ingress.sessions().onSessionClose(1));
      primary.open(6);
      primary.pass(LonePrimary.TURN_NS);
      assertTrue(primary.sent.contains("SESSION_OPENED 6.0"), primary.sent.toString());
    }
  }

  @Test
  void shouldRefuseOnlyNewClientsWhileResourcesAreShort() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      primary.open(5);
      primary.pass(LonePrimary.TURN_NS);
      primary.node.host().limitClients(() -> "no files");
      primary.open(5);
      primary.hear(ingress -> ingress.sessions().onSessionOpen(6, 1, "another address"));
      primary.offer(5, 1, SHORT);
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(
          List.of("SESSION_OPENED 5.0", "SESSION_OPENED 5.0", "OK 5.1", "SESSION_REFUSED 6.0"),
          primary.sent);
      assertEquals(List.of("the primary cannot accept another client: no files"), primary.refusals);
      primary.node.host().limitClients(() -> null);
      primary.open(6);
      primary.pass(LonePrimary.TURN_NS);
      assertTrue(primary.sent.contains("SESSION_OPENED 6.0"), primary.sent.toString());
    }
  }

  @Test
  void shouldNameTheSessionLimitIfResourcesAreShortToo() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      for (int i = 1; i <= LonePrimary.MAX_SESSIONS; i++) {
        primary.open(i);
        primary.pass(LonePrimary.TURN_NS);
      }
      primary.node.host().limitClients(() -> "no memory");
      primary.open(LonePrimary.MAX_SESSIONS + 1);
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(1, primary.refusals.size());
      assertTrue(primary.refusals.get(0).contains("session limit"), primary.refusals::toString);
    }
  }

  @Test
  void shouldNotRefuseAClientIfTheShortageEndsMeanwhile() {
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      Queue<String> once = new ArrayDeque<>(List.of("no files"));
      primary.node.host().limitClients(once::poll);
      primary.open(5);
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of(), primary.sent);
      primary.open(5);
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(List.of("SESSION_OPENED 5.0"), primary.sent);
    }
  }

  @Test
  void shouldNotCountInProcessClientsAgainstTheSessionLimit() {
    int many = 3 * LonePrimary.MAX_SESSIONS;
    List<InProcessIngress> unclosed = new ArrayList<>();
    try (LonePrimary primary = new LonePrimary(directory, service)) {
      Answers answers = new Answers();
      for (int i = 1; i <= many; i++) {
        InProcessIngress ingress = primary.node.inProcess().open(-i, answers, () -> {});
        offer(ingress);
        if (i % 2 == 0) {
          ingress.close();
        } else {
          unclosed.add(ingress);
        }
      }
      primary.open(5);
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(many, answers.count);
      assertEquals(1, service.count("open 5"));
      assertEquals(many / 2, service.count("close"));

      // In-process sessions that are still in use stay open, however long they are idle.
      for (int i = 0; i < 4; i++) {
        primary.pass(LonePrimary.SESSION_TIMEOUT_NS);
        primary.hear(ingress -> ingress.sessions().onKeepAlive(5));
      }
      assertEquals(many / 2, service.count("close -"));
      unclosed.forEach(ClientIsolationTest::offer);
      primary.pass(LonePrimary.TURN_NS);
      assertEquals(many + unclosed.size(), answers.count);
    }
    ScriptedService again = new ScriptedService();
    try (LonePrimary restarted = new LonePrimary(directory, again)) {
      restarted.pass(LonePrimary.SESSION_TIMEOUT_NS / 2);
      assertEquals(many / 2, again.count("close -"));
      restarted.pass(2 * LonePrimary.SESSION_TIMEOUT_NS);
      restarted.pass(LonePrimary.TURN_NS);
      assertEquals(many, again.count("close -"));
    }
  }

  private static void offer(InProcessIngress ingress) {
    assertEquals(InProcessIngress.CLAIMED, ingress.tryClaim(SHORT.capacity()));
    ingress.buffer().putBytes(ingress.offset(), SHORT, 0, SHORT.capacity());
    ingress.commit();
  }

  private static final class Answers implements InProcessAnswers {
    private int count;

    @Override
    public void onAnswer(
        long clientSequence, long sequence, DirectBuffer buffer, int offset, int length) {
      count++;
    }

    @Override
    public void onDropped(long clientSequence) {
      throw new IllegalStateException("dropped " + clientSequence);
    }
  }
}
