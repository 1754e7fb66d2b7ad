package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.client.NameClaim;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.session.NamedSession;
import io.hotpair.engine.session.NamedSessionListener;
import io.hotpair.engine.session.SessionName;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.journal.sbe.NameResult;
import io.hotpair.journal.sbe.RecordKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of named sessions (C2). The state goes through a snapshot after every record. */
class SessionNamesTest implements AnswerOutput {
  private static final int WINDOW = 4;
  private static final SessionName GATEWAY = SessionName.of("gateway");
  private static final String CHANNEL = "aeron:udp?endpoint=127.0.0.1:1";

  private final List<String> outcomes = new ArrayList<>();
  private final Map<Long, Client> clients = new HashMap<>();
  private ReplicatedState state = newState();
  private boolean isRestoring = true;
  private long sequence;
  private long timeNs;

  private final class Client implements NamedSessionListener {
    private final long id = clients.size() + 1L;
    private final NameClaim claim;
    private NamedSession session;
    private NameReply reply;
    private String end;

    Client(SessionName name, String channel) {
      clients.put(id, this);
      claim = new NameClaim(name, id, WINDOW, this);
      state.onSessionOpen(id, 7, channel, 0);
    }

    void send(NameRequest request) {
      apply(RecordKind.SESSION_NAME, id, request.lastApplied(), request.encode());
    }

    Client settle() {
      while (claim.request() != null) {
        send(claim.request());
        claim.onReply(reply);
      }
      return this;
    }

    void offer(long first, long last) {
      for (long at = first; at <= last; at++) {
        apply(RecordKind.OPERATION, id, at, new UnsafeBuffer(new byte[AlarmService.LENGTH]));
      }
    }

    void release() {
      assertTrue(claim.release());
      assertEquals("released", settle().end);
    }

    @Override
    public void onNameOpened(NamedSession opened) {
      session = opened;
    }

    @Override
    public void onFenced(long lastApplied, String reason) {
      end = "fenced after " + lastApplied;
    }

    @Override
    public void onNameRefused(String reason) {
      end = reason;
    }

    @Override
    public void onNameReleased() {
      end = "released";
    }
  }

  private ReplicatedState newState() {
    ReplicatedState fresh = new ReplicatedState(new AlarmService(), this, WINDOW);
    fresh.onRules(new RuleVersions(ReplicatedState.RULES, 1));
    return fresh;
  }

  private void apply(RecordKind kind, long sessionId, long clientSequence, DirectBuffer payload) {
    BytesOperation record = new BytesOperation().wrap(payload, 0, payload.capacity());
    state.apply(kind, 1, record.at(++sequence, timeNs).by(sessionId, clientSequence));
    if (isRestoring) {
      ReplicatedState restored = newState();
      Frames.copy(state, restored);
      assertEquals(state.digest(), restored.digest());
      assertArrayEquals(Frames.of(state).toArray(), Frames.of(restored).toArray());
      state = restored;
    }
  }

  private Client open(SessionName name) {
    return new Client(name, CHANNEL).settle();
  }

  @Override
  public void onAnswer(Session session, long number, long at, DirectBuffer buffer, int length) {
    outcomes.add("applied " + session.id() + "." + number);
  }

  @Override
  public void onRejected(Session session, long number) {
    outcomes.add("rejected " + session.id() + "." + number);
  }

  @Override
  public void onNameReply(Session session, long sequence, NameReply reply) {
    DirectBuffer bytes = reply.encode();
    clients.get(session.id()).reply = NameReply.decode(bytes, 0, bytes.capacity());
  }

  @Override
  public void onNameLost(Session session) {
    if (state.session(session.id()) != null) {
      clients.get(session.id()).claim.onReply(NameReply.ended(session));
    }
  }

  @Test
  void shouldFenceTheEarlierProcessAndContinueAfterItsLastOperation() {
    Client first = open(GATEWAY);
    first.offer(1, 2);
    Client second = open(GATEWAY);
    first.offer(3, 3);
    second.offer(3, 3);

    assertEquals("fenced after 2", first.end);
    assertEquals(2, second.session.lastApplied());
    assertEquals(3, second.session.firstRedelivered());
    assertTrue(second.session.generation() > first.session.generation());
    assertEquals(List.of("applied 1.1", "applied 1.2", "rejected 1.3", "applied 2.3"), outcomes);
    assertFalse(state.session(first.id).replies().contains(3), "the successor's answer leaked");
  }

  @Test
  void shouldKeepTheNameAndItsLastAnswersAfterTheSessionHasClosed() {
    Client first = open(GATEWAY);
    first.offer(1, 6);
    apply(RecordKind.SESSION_CLOSE, first.id, 6, new UnsafeBuffer(0, 0));
    Client second = open(GATEWAY.withAnswersAfter(0));

    assertEquals(6, second.session.lastApplied());
    assertEquals(3, second.session.firstRedelivered());
    assertArrayEquals(new long[] {3, 4, 5, 6}, state.session(second.id).replies().keptSorted());
    assertEquals(6, open(GATEWAY.withAnswersAfter(5)).session.firstRedelivered());
  }

  @Test
  void shouldRefuseTheLateOpenOfADeadProcess() {
    Client first = open(GATEWAY);
    Client dead = new Client(first.session.resume(), CHANNEL);
    Client live = open(GATEWAY);
    dead.send(dead.claim.request());
    live.offer(1, 1);

    assertEquals(NameResult.OTHER_GENERATION, dead.reply.result());
    assertNull(live.end);
    assertEquals(List.of("applied 3.1"), outcomes);
  }

  @Test
  void shouldNeverEvictASuccessorWhenResuming() {
    Client first = open(GATEWAY);
    Client second = open(GATEWAY);

    assertEquals("fenced after " + NamedSession.UNKNOWN, open(first.session.resume()).end);
    assertNull(second.end);
  }

  @Test
  void shouldResumeAfterAnOwnAttemptWhoseReplyWasLost() {
    Client first = open(GATEWAY);
    first.offer(1, 1);
    Client unheard = new Client(first.session.resume(), CHANNEL);
    unheard.send(unheard.claim.request());

    assertEquals(1, open(first.session.resume()).session.lastApplied());
  }

  @Test
  void shouldApplyARepeatedOpenOnce() {
    Client first = new Client(GATEWAY, CHANNEL);
    NameRequest request = first.claim.request();
    first.settle().offer(1, 1);
    first.send(request);
    assertEquals(first.session.generation(), first.reply.generation());

    Client second = open(GATEWAY);
    first.send(new NameRequest(NameAction.OPEN, "gateway", second.session.generation(), 1, 0));
    assertEquals(NameResult.FENCED, first.reply.result());
    assertNull(second.end);
  }

  @Test
  void shouldApplyNothingAfterAGap() {
    Client first = open(GATEWAY);
    first.offer(1, 1);
    first.offer(3, 4);

    assertEquals(List.of("applied 1.1", "rejected 1.3", "rejected 1.4"), outcomes);
    assertEquals(1, open(GATEWAY).session.lastApplied());
  }

  @Test
  void shouldForgetAReleasedNameButNeverRepeatAGeneration() {
    Client first = open(GATEWAY);
    first.offer(1, 2);
    first.release();
    first.offer(3, 3);
    assertEquals("rejected 1.3", outcomes.get(2));
    assertEquals("fenced after " + NamedSession.UNKNOWN, open(first.session.resume()).end);

    Client next = open(GATEWAY);
    assertEquals(0, next.session.lastApplied());
    assertTrue(next.session.generation() > first.session.generation());
    first.send(new NameRequest(NameAction.RELEASE, "gateway", 0, first.id, 0));
    assertEquals(NameResult.RELEASED, first.reply.result());
    next.offer(1, 1);
    assertEquals("applied 3.1", outcomes.get(3));
    Client last = open(GATEWAY);
    assertEquals(next.session.generation(), state.session(last.id).firstGeneration());
  }

  @Test
  void shouldReserveANameForTheKeyThatFirstUsedIt() {
    Client owner = new Client(GATEWAY, CHANNEL + "|alias=desk-a").settle();
    for (String channel :
        List.of(CHANNEL + "|alias=desk-b", "aeron:udp?alias=desk-a|alias=b", CHANNEL)) {
      Client other = new Client(GATEWAY, channel).settle();
      assertTrue(other.end.contains("belongs to another key"), other.end);
      other.send(new NameRequest(NameAction.RELEASE, "gateway", 0, owner.id, 0));
      assertEquals(NameResult.REFUSED, other.reply.result());
    }
    assertNull(owner.end);
    assertNull(new Client(GATEWAY, CHANNEL + "|alias=desk-a").settle().end);
  }

  @Test
  void shouldRefuseNewNamesAtTheLimitUntilOneIsReleased() {
    isRestoring = false;
    for (int i = 0; i < SessionName.MAX_NAMES; i++) {
      assertNull(open(SessionName.of("n" + i)).end);
    }
    assertEquals(
        "The session name 'gateway' was not opened: the cluster already has 1024 names. Open a name"
            + " that is no longer needed, and call releaseName(). Least recently opened: n0, n1, n2.",
        open(GATEWAY).end);
    open(SessionName.of("n0")).release();
    assertNull(open(GATEWAY).end);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "two words", "zürich", "a|alias=b", "line\n"})
  void shouldRejectAnInvalidName(String name) {
    assertThrows(IllegalArgumentException.class, () -> SessionName.of(name));
    DirectBuffer bytes = new NameRequest(NameAction.OPEN, name, 0, 1, 0).encode();
    assertNull(NameRequest.decode(bytes, 0, bytes.capacity()));
  }

  @Test
  void shouldRaiseTheGenerationAcrossLostHistory() {
    timeNs = 1_800_000_000_000_000_000L;
    open(GATEWAY).offer(1, 20);
    assertEquals(6_303_599_627_370_497L, open(GATEWAY).session.generation());

    state = newState();
    sequence = 0;
    timeNs += 1_000_000;
    assertEquals(6_303_599_627_371_496L, open(GATEWAY).session.generation());
  }

  @Test
  void shouldUseSequencesAsGenerationsUntilTheUpgrade() {
    state.onRules(new RuleVersions(6, 1));
    int frames = Frames.of(state).toArray().length;
    Client first = open(GATEWAY);
    assertEquals(1, first.session.generation());
    assertEquals(frames + 2, Frames.of(state).toArray().length, "only a session and a name");

    state.onRules(new RuleVersions(7, 1));
    assertEquals(1L << 52, open(first.session.resume()).session.generation());
  }
}
