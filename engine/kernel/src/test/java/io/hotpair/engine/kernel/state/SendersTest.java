package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.journal.sbe.RulesEncoder;
import io.hotpair.testing.EmptySnapshots;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.zip.CRC32;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The service knows its senders (G1), and a name keeps its operations' checksums (G2). */
class SendersTest implements AnswerOutput {
  private static final int WINDOW = 4;
  private static final String DESK = "aeron:udp?endpoint=127.0.0.1:1|alias=desk";

  private final List<String> calls = new ArrayList<>();
  private ReplicatedState state = new ReplicatedState(new Service(), this, WINDOW);
  private long sequence;

  /** An operation is text. "close N" closes a session, and "throw" throws. */
  private final class Service implements EmptySnapshots {
    private ServiceContext context;

    @Override
    public void onStart(ServiceContext given) {
      context = given;
    }

    private String sender(long sessionId) {
      return context.sessionName(sessionId) + "@" + context.clientKey(sessionId);
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      String text =
          operation.buffer().getStringWithoutLengthAscii(operation.offset(), operation.length());
      if (text.equals("throw")) {
        throw new IllegalArgumentException(text);
      }
      if (text.startsWith("close ")) {
        text += " " + context.closeSession(Long.parseLong(text.substring("close ".length())));
      }
      calls.add(text + " from " + sender(operation.sessionId()));
      return 0;
    }

    @Override
    public int onQuery(DirectBuffer query, int offset, int length, MutableDirectBuffer answer) {
      context.closeSession(1);
      return 0;
    }

    @Override
    public void onSessionNamed(long sessionId, String name, long timestampNs) {
      calls.add("named " + sender(sessionId));
      if (name.equals("stranger")) {
        context.closeSession(sessionId);
      }
    }

    @Override
    public void onSessionClose(long sessionId, long timestampNs) {
      calls.add("closed without a reason");
    }

    @Override
    public void onSessionClose(long sessionId, long timestampNs, CloseReason reason) {
      calls.add(reason + " " + sender(sessionId));
    }
  }

  @Override
  public void onAnswer(Session session, long number, long at, DirectBuffer buffer, int length) {
    calls.add("answer");
  }

  @Override
  public void onRejected(Session session, long clientSequence) {
    calls.add("rejected");
  }

  private void rules(int version) {
    state.onRules(new RuleVersions(version, 1));
  }

  private void apply(RecordKind kind, long sessionId, long number, DirectBuffer bytes) {
    BytesOperation record = new BytesOperation().wrap(bytes, 0, bytes.capacity());
    state.apply(kind, 1, record.at(++sequence, 0).by(sessionId, number));
  }

  private void open(long sessionId, String name) {
    state.onSessionOpen(sessionId, 1, DESK, 0);
    requestName(sessionId, name);
  }

  private void requestName(long sessionId, String name) {
    var request = new NameRequest(NameAction.OPEN, name, state.generationOf(name), sessionId, 0);
    apply(RecordKind.SESSION_NAME, sessionId, 0, request.encode());
  }

  private void send(long sessionId, long number, String text) {
    apply(
        RecordKind.OPERATION,
        sessionId,
        number,
        new UnsafeBuffer(text.getBytes(StandardCharsets.US_ASCII)));
  }

  private void close(long sessionId, CloseReason reason) {
    apply(RecordKind.SESSION_CLOSE, sessionId, 0, CloseRecord.encode(reason));
  }

  private void restoreIf(boolean isWanted) {
    if (!isWanted) {
      return;
    }
    Queue<byte[]> frames = new ArrayDeque<>();
    state.writeSnapshot((buffer, offset, length) -> {
      byte[] frame = new byte[length];
      buffer.getBytes(offset, frame);
      frames.add(frame);
    });
    state = new ReplicatedState(new Service(), this, WINDOW);
    state.readSnapshot(handler -> {
      byte[] frame = frames.remove();
      handler.frame(new UnsafeBuffer(frame), 0, frame.length);
      return true;
    });
  }

  private void expect(String... expected) {
    assertEquals(List.of(expected), calls);
    calls.clear();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldNameTheSenderUntilItsSessionHasEnded(boolean isRestored) {
    rules(ReplicatedState.RULES);
    open(1, "alice");
    requestName(1, "alice");
    open(2, "alice");
    state.onSessionOpen(3, 1, "aeron:ipc", 0);
    expect("named alice@desk", "named alice@desk");
    restoreIf(isRestored);

    send(2, 1, "buy");
    send(3, 1, "sell");
    requestName(3, "bob");
    close(1, CloseReason.CLIENT);
    close(2, CloseReason.TIMEOUT);
    close(3, CloseReason.HISTORY_LOST);
    expect(
        "buy from alice@desk",
        "answer",
        "sell from @",
        "answer",
        "REPLACED alice@desk",
        "TIMEOUT alice@desk",
        "HISTORY_LOST @");
    assertEquals("", state.sessionName(2));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldCloseASessionOnceAfterItsAnswer(boolean isRestored) {
    rules(ReplicatedState.RULES);
    open(1, "alice");
    state.onSessionOpen(2, 1, DESK, 0);
    calls.clear();
    send(1, 1, "close 2");
    send(1, 2, "close 1");
    expect(
        "close 2 true from alice@desk",
        "answer",
        "SERVICE @desk",
        "close 1 true from alice@desk",
        "answer",
        "SERVICE alice@desk");
    restoreIf(isRestored);

    send(1, 3, "buy");
    requestName(2, "bob");
    assertEquals("", state.sessionName(1));
    assertEquals("", state.sessionName(2));
    close(1, CloseReason.CLIENT);
    open(3, "alice");
    send(3, 3, "close 2");
    expect("rejected", "named alice@desk", "close 2 false from alice@desk", "answer");
  }

  @Test
  void shouldTurnANameAwayButCloseNothingElse() {
    rules(ReplicatedState.RULES);
    open(1, "stranger");
    send(1, 1, "buy");
    state.onSessionOpen(-5, 0, "", 0);
    send(-5, 1, "close -5");
    send(-5, 2, "close 9");
    expect(
        "named stranger@desk",
        "SERVICE stranger@desk",
        "rejected",
        "close -5 false from @",
        "answer",
        "close 9 false from @",
        "answer");

    UnsafeBuffer query = new UnsafeBuffer(new byte[0]);
    assertThrows(
        IllegalStateException.class,
        () -> state.onQuery(0, query, 0, 0, ServiceBuffer.forAnswers(error -> {})));
  }

  /** A node of the earlier release applies the same records, and its snapshots lack lost names. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldAddNothingUnderEarlierRules(boolean isRestored) {
    rules(7);
    open(1, "alice");
    open(2, "alice");
    open(3, "alice");
    send(3, 1, "close 3");
    close(1, CloseReason.CLIENT);
    expect("close 3 false from alice@desk", "answer", "closed without a reason");
    assertEquals(OperationChecksums.NONE, state.session(3).checksums().get(1));
    restoreIf(isRestored);

    rules(ReplicatedState.RULES);
    close(2, CloseReason.CLIENT);
    close(3, CloseReason.CLIENT);
    expect("REPLACED @desk", "CLIENT alice@desk");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldPassAWindowOfChecksumsToTheNextSession(boolean isRestored) {
    rules(ReplicatedState.RULES);
    open(1, "alice");
    for (int number = 1; number <= 6; number++) {
      send(1, number, "x".repeat(100 * number));
    }
    close(1, CloseReason.CLIENT);
    restoreIf(isRestored);
    open(2, "alice");
    send(2, 7, "x".repeat(700));

    OperationChecksums checksums = state.session(2).checksums();
    for (int number = 1; number <= 8; number++) {
      CRC32 expected = new CRC32();
      expected.update("x".repeat(100 * number).getBytes(StandardCharsets.US_ASCII));
      boolean isKept = number > 7 - WINDOW && number <= 7;
      assertEquals(isKept ? expected.getValue() : OperationChecksums.NONE, checksums.get(number));
    }
  }

  @Test
  void shouldNameTheSenderOfAFailedOperation() {
    rules(ReplicatedState.RULES);
    open(1, "alice");
    assertFalse(state.isInDoubt());
    assertThrows(IllegalArgumentException.class, () -> send(1, 1, "throw"));
    assertTrue(state.isInDoubt());
    assertEquals("session 1, name 'alice', client key 'desk'", state.failedSender());
  }

  private void recordRules(int version) {
    UnsafeBuffer payload = new UnsafeBuffer(new byte[RulesEncoder.BLOCK_LENGTH]);
    new RulesEncoder().wrap(payload, 0).hotpair(version).service(1);
    apply(RecordKind.RULES, 0, 0, payload);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldReportEarlierNamesOnceWhenTheRulesStepFromBelow8To9(boolean isRestored) {
    rules(7);
    open(4, "bob");
    open(1, "alice");
    open(3, "alice");
    open(2, "stranger");
    state.onSessionOpen(5, 1, DESK, 0);
    restoreIf(isRestored);
    expect();

    recordRules(9);
    expect("named stranger@desk", "SERVICE stranger@desk", "named alice@desk", "named bob@desk");
    recordRules(9);
    restoreIf(true);
    expect();
  }

  @Test
  void shouldGiveEachEarlierNameACleanOutputBuffer() {
    List<Long> found = new ArrayList<>();
    EmptySnapshots publishing =
        new EmptySnapshots() {
          private Outputs outputs;

          @Override
          public void onStart(ServiceContext context) {
            outputs = context.outputs("all");
          }

          @Override
          public int onOperation(Operation operation, MutableDirectBuffer answer) {
            outputs.buffer().putLong(0, 7);
            return 0;
          }

          @Override
          public void onSessionNamed(long sessionId, String name, long timestampNs) {
            found.add(outputs.buffer().getLong(0));
            outputs.buffer().putLong(0, sessionId);
          }
        };
    state = new ReplicatedState(publishing, this, WINDOW);
    rules(7);
    open(1, "alice");
    open(2, "bob");
    apply(RecordKind.OPERATION, 1, 1, new UnsafeBuffer(new byte[1]));

    recordRules(9);

    assertEquals(List.of(0L, 0L), found);
  }

  @Test
  void shouldReplayAStepToRules8AsItWasAnswered() {
    rules(7);
    open(1, "alice");
    recordRules(8);
    recordRules(9);
    expect();
  }
}
