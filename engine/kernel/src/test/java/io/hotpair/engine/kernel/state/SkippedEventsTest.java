package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.engine.service.HistoryLoss;
import io.hotpair.engine.service.HistoryLoss.Cause;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SkippedEvent;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.record.SkipTable.Skip;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.journal.sbe.RecordKind;
import io.hotpair.testing.EmptySnapshots;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every callback of a record can be skipped, and so can the one that replaces it (S7). */
class SkippedEventsTest {
  private static final long SESSION = 7;
  private static final long TIMER = 9;
  private static final long LOSS_EPOCH = 5;

  private final List<String> calls = new ArrayList<>();
  private SkipTable skips = SkipTable.NONE;
  private List<String> throwing;

  private final class Service implements EmptySnapshots {
    private ServiceContext context;

    private void call(String name) {
      if (throwing.contains(name)) {
        throw new IllegalStateException(name);
      }
      calls.add(name);
    }

    @Override
    public void onStart(ServiceContext given) {
      context = given;
    }

    @Override
    public void onSessionOpen(long sessionId, long timestampNs) {
      call("onSessionOpen");
    }

    @Override
    public void onSessionNamed(long sessionId, String name, long timestampNs) {
      context.scheduleTimer(TIMER, 0);
      call("onSessionNamed");
    }

    @Override
    public void onTimer(long correlationId, long timestampNs) {
      call("onTimer");
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      call("onOperation");
      context.closeSession(SESSION);
      return 0;
    }

    @Override
    public void onSessionClose(long sessionId, long timestampNs) {
      call("onSessionClose");
    }

    @Override
    public void onHistoryLoss(HistoryLoss loss) {
      call("onHistoryLoss");
    }

    @Override
    public void onHistoryLossSkipped(HistoryLoss loss) {
      call("onHistoryLossSkipped");
      calls.add(loss.toString());
    }

    @Override
    public void onSkipped(SkippedEvent event) {
      call("onSkipped");
      calls.add(event.kind() + " " + event.id() + (event.operation() == null ? "" : " with bytes"));
    }
  }

  /** Replays the records, and skips each call that throws, as an operator would. */
  private ReplicatedState replay(int rules, String... callbacks) {
    throwing = List.of(callbacks);
    for (int attempt = 0; attempt < 9; attempt++) {
      calls.clear();
      ReplicatedState state = new ReplicatedState(new Service(), AnswerOutput.NONE, 4);
      state.skipping(() -> skips);
      state.onRules(new RuleVersions(rules, 1));
      try {
        applyAll(state);
        return state;
      } catch (IllegalStateException e) {
        assertTrue(state.isInDoubt());
        assertEquals(e.getMessage(), state.failedCallback());
        assertTrue(
            state.failedSender().matches("timer 9|session 7.*|.* before epoch 5"),
            state.failedSender());
        skips = skips.with(List.of(new Skip(1, state.failedAt(), state.failedCall())));
      }
    }
    throw new AssertionError("the skips have no effect: " + skips);
  }

  private void applyAll(ReplicatedState state) {
    state.at(1, 1, 0);
    state.onSessionOpen(SESSION, 1, "", 0);
    apply(
        state,
        2,
        RecordKind.SESSION_NAME,
        0,
        new NameRequest(NameAction.OPEN, "alice", 0, SESSION, 0).encode());
    apply(state, 3, RecordKind.TIMER, TIMER, new UnsafeBuffer(new byte[0]));
    apply(state, 4, RecordKind.OPERATION, 1, new UnsafeBuffer(new byte[1]));
    apply(state, 5, RecordKind.SESSION_CLOSE, 1, CloseRecord.encode(CloseReason.CLIENT));
    if (throwing.contains("onHistoryLoss")) {
      LossField field = new LossField(LOSS_EPOCH, Cause.POWER_FAILURE);
      UnsafeBuffer payload = new UnsafeBuffer(new byte[field.payloadLength()]);
      field.put(payload, 0);
      apply(state, 6, RecordKind.EPOCH_START, 0, payload);
    }
  }

  private static void apply(
      ReplicatedState state, long sequence, RecordKind kind, long number, DirectBuffer bytes) {
    state.apply(
        kind,
        1,
        new BytesOperation().wrap(bytes, 0, bytes.capacity()).at(sequence, 0).by(SESSION, number));
  }

  @ParameterizedTest
  @CsvSource({
    "onSessionOpen, 1, 0, SESSION_OPEN 7",
    "onSessionNamed, 2, 0, SESSION_NAMED 7",
    "onTimer, 3, 0, TIMER 9",
    "onOperation, 4, 0, OPERATION 7 with bytes",
    "onSessionClose, 4, 1, SESSION_CLOSE 7"
  })
  void shouldReportASkipInsteadOfTheCallback(
      String callback, long sequence, int call, String report) {
    ReplicatedState state = replay(ReplicatedState.RULES, callback);

    assertEquals(List.of(new Skip(1, sequence, call)), skips.rows());
    assertTrue(calls.contains(report), calls.toString());
    assertEquals(1, Collections.frequency(calls, "onSkipped"));
    assertEquals(0, state.timers().size());
    assertNull(state.session(SESSION));
    assertTrue(state.generationOf("alice") > 0);
  }

  @Test
  void shouldKeepAnAnsweredOperationIfOnlyTheEndOfItsSessionThrows() {
    replay(ReplicatedState.RULES, "onSessionClose", "onSkipped");

    assertEquals(List.of(new Skip(1, 4, 1), new Skip(1, 4, 2)), skips.rows());
    assertEquals(List.of("onSessionOpen", "onSessionNamed", "onTimer", "onOperation"), calls);
  }

  @Test
  void shouldSkipTheReportOfALossAndThenItsReplacement() {
    replay(ReplicatedState.RULES, "onHistoryLoss");
    assertEquals(
        new HistoryLoss(LOSS_EPOCH, 5, 0, Cause.POWER_FAILURE).toString(),
        calls.get(calls.size() - 1));

    replay(ReplicatedState.RULES, "onHistoryLoss", "onHistoryLossSkipped");
    assertEquals(List.of(new Skip(1, 6, 0), new Skip(1, 6, 1)), skips.rows());
    assertEquals("onSessionClose", calls.get(calls.size() - 1));
  }

  @Test
  void shouldReportNoSkipUnderEarlierRules() {
    replay(9, "onTimer", "onOperation");

    assertEquals(List.of("onSessionOpen", "onSessionNamed", "onSessionClose"), calls);
  }
}
