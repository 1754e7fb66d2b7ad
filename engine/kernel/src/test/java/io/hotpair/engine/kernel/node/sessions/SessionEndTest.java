package io.hotpair.engine.kernel.node.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.node.LonePrimary;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.testing.EmptySnapshots;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways in which a remote session ends, as the service and the client see them. */
class SessionEndTest {
  private static final long SESSION = 5;
  private static final UnsafeBuffer KEEP = new UnsafeBuffer(new byte[0]);
  private static final UnsafeBuffer CLOSE = new UnsafeBuffer(new byte[1]);

  @TempDir private Path directory;
  private final List<CloseReason> reasons = new ArrayList<>();
  private LonePrimary primary;

  private final class Service implements EmptySnapshots {
    private ServiceContext context;

    @Override
    public void onStart(ServiceContext given) {
      context = given;
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      if (operation.length() == CLOSE.capacity()) {
        context.closeSession(operation.sessionId());
      }
      return 0;
    }

    @Override
    public void onSessionClose(long sessionId, long timestampNs, CloseReason reason) {
      reasons.add(reason);
    }
  }

  @BeforeEach
  void start() {
    primary = new LonePrimary(directory, new Service());
    primary.open(SESSION);
    primary.offer(SESSION, 1, KEEP);
    primary.pass(LonePrimary.TURN_NS);
    primary.sent.clear();
  }

  @AfterEach
  void stop() {
    primary.close();
  }

  private void probe(long answered) {
    primary.hear(ingress -> ingress.operations().onProbe(ClientPath.DIRECT, SESSION, answered));
    primary.pass(LonePrimary.TURN_NS);
  }

  @Test
  void shouldTellAClosureFromATimeout() {
    primary.open(SESSION + 1);
    primary.hear(ingress -> ingress.sessions().onSessionClose(SESSION));
    primary.pass(TimeUnit.MINUTES.toNanos(1));
    primary.pass(LonePrimary.TURN_NS);
    assertEquals(List.of(CloseReason.CLIENT, CloseReason.TIMEOUT), reasons);
  }

  @Test
  void shouldCloseTheSessionOfAClientWhoseAnswersTheJournalLacks() {
    probe(1);
    probe(2);
    assertEquals(List.of("SESSION_OPENED 5.0", "SESSION_CLOSED 5.1"), primary.sent);
    assertEquals(List.of(CloseReason.HISTORY_LOST), reasons);
  }

  @Test
  void shouldSendADelayedAnswerBeforeTheNoticeAndRepeatTheNotice() {
    Member standby = new Member(1, 3);
    primary.adoptWith(standby);
    primary.hear(ingress -> primary.node.intake().onAnswered(SESSION, 1, standby.nodeId()));
    primary.pass(LonePrimary.TURN_NS);
    primary.offer(SESSION, 2, CLOSE);
    primary.offer(SESSION, 3, KEEP);
    primary.pass(LonePrimary.TURN_NS);
    primary.hear(standby, ReplicatedState.RULES);
    primary.pass(LonePrimary.TURN_NS);
    probe(2);

    String notice = "SESSION_CLOSED 5.2";
    assertEquals(List.of("OK 5.2", notice, notice, notice), primary.sent);
    assertEquals(List.of(CloseReason.SERVICE), reasons);

    primary.sent.clear();
    primary.offer(SESSION, 1, KEEP);
    primary.pass(LonePrimary.TURN_NS);
    assertEquals(List.of("OK 5.1", "OK 5.2", notice), primary.sent);

    primary.sent.clear();
    primary.offer(SESSION, 2, CLOSE);
    primary.pass(LonePrimary.TURN_NS);
    assertEquals(List.of("OK 5.2", notice), primary.sent);
  }
}
