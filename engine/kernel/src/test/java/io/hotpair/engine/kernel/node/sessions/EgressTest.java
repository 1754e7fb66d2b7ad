package io.hotpair.engine.kernel.node.sessions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.node.ports.HostConditions;
import io.hotpair.engine.kernel.node.ports.PipelineSettings;
import io.hotpair.engine.kernel.state.AnswerChannel;
import io.hotpair.engine.kernel.state.BlockPool;
import io.hotpair.engine.kernel.state.Session;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

class EgressTest {
  private static final int WINDOW = 16;

  private final List<String> sent = new ArrayList<>();
  private final List<Session> sessions = new ArrayList<>();
  private final SharedRole sharedRole = new SharedRole();
  private long nowNs;
  private final List<Integer> opened = new ArrayList<>();
  private final List<Integer> told = new ArrayList<>();
  private final Egress egress =
      new Egress(
          (streamId, channel) -> {
            opened.add(streamId);
            return new WrittenChannel();
          },
          sharedRole,
          new HostConditions(),
          new InProcessClients(),
          PipelineSettings.DEFAULT,
          () -> nowNs);
  private final UnsafeBuffer answer = new UnsafeBuffer(new byte[8]);

  EgressTest() {
    egress.sessions(sessions);
    sessions.add(new Session(1, 5, "aeron:udp?endpoint=127.0.0.1:1", WINDOW, new BlockPool()));
  }

  @Test
  void shouldAnswerOnlyWhileTheNodeIsAMember() {
    sharedRole.set(NodeRole.HOT, 0, true, true);
    answer(0, 1);
    sharedRole.set(NodeRole.CATCHING_UP, 0, false, false);
    answer(0, 2);
    sharedRole.set(NodeRole.HOT, 0, true, true);
    answer(0, 3);
    assertEquals(List.of("OK 1.1", "OK 1.3"), sent);
  }

  @Test
  void shouldAnswerClientsThatCameWhileTheNodeCaughtUp() {
    sharedRole.set(NodeRole.HOT, 0, true, true);
    egress.poll(nowNs);
    sharedRole.set(NodeRole.CATCHING_UP, 0, false, false);
    egress.poll(nowNs);
    sessions.add(new Session(2, 6, "aeron:udp?endpoint=127.0.0.1:2", WINDOW, new BlockPool()));
    egress.onOpened(sessions.get(1));
    sharedRole.set(NodeRole.HOT, 0, true, true);
    answer(1, 1);
    assertEquals(List.of("OK 2.1"), sent);
  }

  @Test
  void shouldOpenClientChannelsBeforeItStartsToAnswer() {
    sharedRole.set(NodeRole.CATCHING_UP, 0, true, false);
    egress.poll(nowNs);
    sessions.add(new Session(2, 6, "aeron:udp?endpoint=127.0.0.1:2", WINDOW, new BlockPool()));
    egress.onOpened(sessions.get(1));
    answer(0, 1);
    assertEquals(List.of(5, 6), opened);
    assertEquals(List.of(), sent);
    sharedRole.set(NodeRole.HOT, 0, true, true);
    answer(0, 2);
    answer(1, 1);
    assertEquals(List.of("OK 1.2", "OK 2.1"), sent);
    assertEquals(List.of(5, 6), opened);
  }

  @Test
  void shouldSendTheClusterSettingsWhenASessionOpens() {
    egress.onRules(6);
    sharedRole.set(NodeRole.HOT, 0, true, true);
    egress.onOpened(sessions.get(0));
    assertEquals(List.of("SESSION_OPENED 1.0"), sent);
    assertEquals(List.of(WINDOW, 2048, 30_000, 10_000, 6, 0, 0, 0, 0, 0, 0), told);
  }

  @Test
  void shouldStateALossOnceBeforeTheNextAnswer() {
    sharedRole.set(NodeRole.HOT, 0, true, true);
    egress.onLossEpoch(3, 0, 20);
    answer(0, 1);

    egress.onRules(12);
    egress.onLossEpoch(9, 3, 40);
    answer(0, 2);
    answer(0, 3);

    assertEquals(List.of("OK 1.1", "SESSION_OPENED 1.0", "OK 1.2", "OK 1.3"), sent);
    assertEquals(List.of(9, 0, 40, 0, 3, 0), told.subList(5, 11));
  }

  @Test
  void shouldStateTheHistoryToOlderSessionsOnceTheRulesAllowIt() {
    sharedRole.set(NodeRole.HOT, 0, true, true);
    egress.onRules(11);
    egress.onLossEpoch(1, 0, 0);
    answer(0, 1);

    egress.onRules(12);
    answer(0, 2);
    answer(0, 3);

    assertEquals(List.of("OK 1.1", "SESSION_OPENED 1.0", "OK 1.2", "OK 1.3"), sent);
    assertEquals(List.of(1, 0, 0, 0, 0, 0), told.subList(5, 11));
  }

  @Test
  void shouldOpenAChannelForAQueryOnlyOnAnObserverOrInTheInactiveSite() {
    sharedRole.set(NodeRole.CATCHING_UP, 0, false, false);
    answerQuery(1);
    sharedRole.set(NodeRole.INACTIVE, 0, false, false);
    answerQuery(2);
    egress.onStateReplaced();
    sharedRole.set(NodeRole.OBSERVER, 0, false, true);
    answerQuery(3);
    assertEquals(List.of("QUERY_ANSWERED 1.2", "QUERY_ANSWERED 1.3"), sent);
  }

  private void answerQuery(long number) {
    egress.onQueryAnswer(AnswerChannel.Status.QUERY_ANSWERED, 1, number, 0, answer, 8);
  }

  private void answer(int session, long clientSequence) {
    egress.onAnswer(sessions.get(session), clientSequence, clientSequence, answer, 8);
  }

  private final class WrittenChannel implements AnswerChannel {
    @Override
    public Result send(
        Status status,
        long sessionId,
        long clientSequence,
        long sequence,
        DirectBuffer buffer,
        int offset,
        int length) {
      sent.add(status + " " + sessionId + "." + clientSequence);
      for (int i = 0; status == Status.SESSION_OPENED && i < length; i += Integer.BYTES) {
        told.add(buffer.getInt(offset + i));
      }
      return Result.SENT;
    }

    @Override
    public void close() {}
  }
}
