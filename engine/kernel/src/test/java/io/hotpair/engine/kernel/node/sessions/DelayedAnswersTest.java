package io.hotpair.engine.kernel.node.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.node.LonePrimary;
import io.hotpair.engine.kernel.node.ScriptedService;
import io.hotpair.engine.protocol.Member;
import java.nio.file.Path;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests which answers the primary sends to a client that the hot standby also answers. */
class DelayedAnswersTest {
  private static final int PRIMARY = 0;
  private static final Member HOT = new Member(1, 3);
  private static final long SESSION = 5;
  private static final long NEIGHBOR = 6;
  private static final UnsafeBuffer OPERATION = ScriptedService.operation(8, 0);

  @TempDir private Path directory;
  private LonePrimary primary;

  @BeforeEach
  void start() {
    primary = new LonePrimary(directory, new ScriptedService());
    primary.open(SESSION);
    primary.pass(LonePrimary.TURN_NS);
    primary.adoptWith(HOT);
    primary.sent.clear();
  }

  @AfterEach
  void stop() {
    primary.close();
  }

  private void apply(long clientSequence) {
    apply(SESSION, clientSequence);
  }

  /** Returns the operation's record. */
  private long apply(long sessionId, long clientSequence) {
    primary.offer(sessionId, clientSequence, OPERATION);
    primary.pass(LonePrimary.TURN_NS);
    return commit();
  }

  private long commit() {
    primary.hear(HOT, 1);
    primary.pass(LonePrimary.TURN_NS);
    return primary.node.applied();
  }

  private void open(long sessionId, String channel) {
    primary.hear(ingress -> ingress.sessions().onSessionOpen(sessionId, 7, channel));
    primary.pass(LonePrimary.TURN_NS);
    commit();
    primary.sent.clear();
  }

  private void streamHas(long sequence, int firstNodeId) {
    primary.hear(ingress -> primary.node.intake().onStreamAnswered(SESSION, sequence, firstNodeId));
    primary.pass(LonePrimary.TURN_NS);
  }

  private void expireDelays() {
    primary.pass(2 * LonePrimary.SECOND_ANSWER_NS);
    primary.pass(2 * LonePrimary.SECOND_ANSWER_NS);
  }

  @Test
  void shouldSkipTheAnswersOfAllSessionsUpToTheRecordThatTheirStreamReports() {
    open(NEIGHBOR, "aeron:ipc");
    streamHas(0, HOT.nodeId());
    apply(SESSION, 1);
    long reported = apply(NEIGHBOR, 1);
    apply(NEIGHBOR, 2);
    streamHas(reported, HOT.nodeId());
    assertEquals(List.of(), primary.sent);

    expireDelays();

    assertEquals(List.of("OK 6.2"), primary.sent);
  }

  @Test
  void shouldSendWhatTheStreamHasNotReportedWhenItIsLeftAlone() {
    open(NEIGHBOR, "aeron:ipc");
    streamHas(0, HOT.nodeId());
    streamHas(apply(NEIGHBOR, 1), HOT.nodeId());
    apply(NEIGHBOR, 2);
    apply(SESSION, 1);

    primary.leadAlone();
    primary.pass(LonePrimary.TURN_NS);

    assertEquals(List.of("OK 6.2", "OK 5.1"), primary.sent);
  }

  @Test
  void shouldNotLetAClientReportForAnotherKey() {
    open(NEIGHBOR, "aeron:ipc|alias=other");
    streamHas(Long.MAX_VALUE, HOT.nodeId());

    apply(NEIGHBOR, 1);

    assertEquals(List.of("OK 6.1"), primary.sent);
  }

  @Test
  void shouldAnswerANewSessionAtOnceUntilItsStreamReportsAgain() {
    streamHas(0, HOT.nodeId());
    open(NEIGHBOR, "aeron:ipc");

    apply(NEIGHBOR, 1);

    assertEquals(List.of("OK 6.1"), primary.sent);
  }

  @Test
  void shouldAnswerAtOnceIfItsOwnAnswersReachTheStreamFirst() {
    open(NEIGHBOR, "aeron:ipc");
    has(0, HOT.nodeId());
    streamHas(0, PRIMARY);

    apply(SESSION, 1);

    assertEquals(List.of("OK 5.1"), primary.sent);
  }

  private void has(long clientSequence, int firstNodeId) {
    primary.hear(ingress -> primary.node.intake().onAnswered(SESSION, clientSequence, firstNodeId));
    primary.pass(LonePrimary.TURN_NS);
  }

  @Test
  void shouldAnswerImmediatelyUntilTheClientReportsThatTheStandbyIsFaster() {
    apply(1);
    has(1, PRIMARY);
    apply(2);
    assertEquals(List.of("OK 5.1", "OK 5.2"), primary.sent);
    has(2, HOT.nodeId());
    apply(3);
    assertEquals(List.of("OK 5.1", "OK 5.2"), primary.sent);
  }

  @Test
  void shouldSendOnlyAnswersThatWereNotAcknowledgedInTime() {
    has(0, HOT.nodeId());
    apply(1);
    apply(2);
    apply(3);
    has(2, HOT.nodeId());
    assertEquals(List.of(), primary.sent);
    primary.pass(2 * LonePrimary.SECOND_ANSWER_NS);
    primary.pass(2 * LonePrimary.SECOND_ANSWER_NS);
    assertEquals(List.of("OK 5.3"), primary.sent);
    has(3, HOT.nodeId());
    apply(4);
    has(4, HOT.nodeId());
    primary.pass(4 * LonePrimary.SECOND_ANSWER_NS);
    assertEquals(List.of("OK 5.3"), primary.sent);
  }

  @Test
  void shouldSendAllUnacknowledgedAnswersWhenItIsLeftAlone() {
    has(0, HOT.nodeId());
    apply(1);
    apply(2);
    apply(3);
    has(1, HOT.nodeId());
    primary.leadAlone();
    primary.pass(LonePrimary.TURN_NS);
    assertEquals(List.of("OK 5.2", "OK 5.3"), primary.sent);
    apply(4);
    assertEquals(List.of("OK 5.2", "OK 5.3", "OK 5.4"), primary.sent);
  }

  /** A client that has missed the hot standby's answer retransmits the operation. */
  @Test
  void shouldAnswerARetransmissionWhileItsAnswerIsDelayed() {
    has(0, HOT.nodeId());
    apply(1);
    primary.offer(SESSION, 1, OPERATION);
    primary.pass(LonePrimary.TURN_NS);
    assertEquals(List.of("REPEAT 5.1"), primary.sent);
  }
}
