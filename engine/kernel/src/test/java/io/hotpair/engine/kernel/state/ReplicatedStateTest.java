package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.RingSlot;
import io.hotpair.engine.kernel.node.ring.SlotPublisher;
import io.hotpair.engine.kernel.node.ring.TestRings;
import io.hotpair.engine.service.HistoryLoss;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.Outputs;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.testing.EmptySnapshots;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicatedStateTest {
  private static final RuleVersions RULES = new RuleVersions(ReplicatedState.RULES, 1);

  /** Notes its calls, publishes in each one, and leaves a byte in the output buffer. */
  private static final class Recorder implements EmptySnapshots {
    private final List<Object> calls = new ArrayList<>();
    private Outputs outputs;

    @Override
    public void onStart(ServiceContext context) {
      outputs = context.outputs();
      publish("start");
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      publish("operation");
      outputs.buffer().putByte(0, (byte) 9);
      return 0;
    }

    private void publish(String call) {
      calls.add(call + " finds " + outputs.buffer().getByte(0) + ", is " + outputs.toOwner(1, 1));
    }

    @Override
    public void onHistoryLoss(HistoryLoss loss) {
      calls.add(loss);
    }
  }

  private record CopyOf(ReplicatedState source) implements StateSnapshot {
    @Override
    public SnapshotHeader header() {
      throw new UnsupportedOperationException();
    }

    @Override
    public void forEachSession(SessionVisitor visitor) {}

    @Override
    public void forEachClosedSession(LongConsumer visitor) {}

    @Override
    public RuleVersions rules() {
      return source.rules();
    }

    @Override
    public void restore(ReplicatedState state) {
      Frames.copy(source, state);
    }
  }

  private static ReplicatedState withSession(ReplicatedService service) {
    ReplicatedState state = new ReplicatedState(service, AnswerOutput.NONE, 8);
    state.onRules(RULES);
    state.onSessionOpen(1, 1, "channel", 0);
    return state;
  }

  private static ReplicatedState applyOperation(ReplicatedState state) {
    state.at(1, 2, 0);
    state.onOperation(
        new BytesOperation().wrap(new UnsafeBuffer(new byte[1]), 0, 1).at(2, 0).by(1, 1));
    return state;
  }

  /** S8. */
  @Test
  void shouldRunANewInstanceAsItRanTheFirst() {
    Recorder first = new Recorder();
    Recorder second = new Recorder();
    ReplicatedState state = applyOperation(withSession(first));

    StateRestorer restorer =
        StateRestorer.intoNew(() -> {
          assertNull(state.session(1), "the heap need not have room for both states");
          return second;
        });
    restorer.restore(new CopyOf(withSession(new Recorder())), state);
    applyOperation(state);

    assertEquals(List.of("start finds 0, is 0", "operation finds 0, is 1"), first.calls);
    assertEquals(first.calls, second.calls);
  }

  @Test
  void shouldRestoreTablesThatTakeSeveralFrames() {
    Capacities twoIds = Capacities.PRODUCTION.with(Capacity.SNAPSHOT_IDS_PER_FRAME, 2);
    ReplicatedState state = new ReplicatedState(new Recorder(), AnswerOutput.NONE, 8, twoIds);
    state.onRules(RULES);
    for (long id = 1; id <= 3; id++) {
      state.at(1, id, 0);
      state.onSessionOpen(id, 1, "channel", 0);
      state.onSessionClose(id, 0);
      state.outputStreams().toOwner(id, 0);
    }
    ReplicatedState restored = new ReplicatedState(new Recorder(), AnswerOutput.NONE, 8);

    Frames.copy(state, restored);

    for (long id = 1; id <= 3; id++) {
      assertTrue(restored.closedSessions().contains(id));
      assertEquals(1, restored.outputStreams().lastNumber(id));
    }
  }

  @Test
  void shouldListTheNewestClosedSessionsOnceEach() {
    Capacities two = Capacities.PRODUCTION.with(Capacity.CLOSED_SESSIONS, 2);
    ClosedSessions closed = new ClosedSessions(two.get(Capacity.CLOSED_SESSIONS));
    List.of(1L, 2L, 3L).forEach(closed::add);
    List<Long> listed = new ArrayList<>();

    closed.forEach(listed::add);

    assertEquals(List.of(2L, 3L), listed);
  }

  /** H1. */
  @Test
  void shouldReportTheLossOfTheWholeHistoryWithTheFirstRules() {
    Recorder service = new Recorder();
    ReplicatedState state = new ReplicatedState(service, AnswerOutput.NONE, 8);
    service.calls.clear();
    OperationRing ring = TestRings.of(1024, 512);
    new SlotPublisher(ring)
        .rules(RULES, state.rules(), new byte[0], 8, new LossField(7, HistoryLoss.Cause.RESTORE));
    RingSlot slot = ring.slot(ring.lastPublished());
    BytesOperation record = new BytesOperation().wrap(slot.buffer(), slot.offset(), slot.length());

    state.apply(slot.kind(), 7, record.at(2, 100).by(slot.sessionId(), slot.clientSequence()));

    assertEquals(List.of(new HistoryLoss(7, 1, 100, HistoryLoss.Cause.RESTORE)), service.calls);
  }

  @ParameterizedTest
  @ValueSource(ints = {64, 65, ReplicatedService.MAX_ANSWER_LENGTH + 1})
  void shouldIncludeTheLastByteOfAnAnswerInTheDigest(int length) {
    assertNotEquals(digestOfAnswer(length, 1), digestOfAnswer(length, 2));
  }

  private static long digestOfAnswer(int length, int lastByte) {
    EmptySnapshots service =
        (operation, answer) -> {
          answer.putByte(length - 1, (byte) lastByte);
          return length;
        };
    return applyOperation(withSession(service)).digest();
  }
}
