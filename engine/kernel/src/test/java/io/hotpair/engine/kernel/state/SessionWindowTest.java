package io.hotpair.engine.kernel.state;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.RingSlot;
import io.hotpair.engine.kernel.node.ring.SlotPublisher;
import io.hotpair.engine.kernel.node.ring.TestRings;
import io.hotpair.engine.service.CloseReason;
import io.hotpair.journal.sbe.NameAction;
import io.hotpair.testing.EmptySnapshots;
import java.util.stream.LongStream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose setting has become smaller replays the records of sessions with a larger window. */
class SessionWindowTest {
  private static final int SMALL = 4;
  private static final int LARGE = 128;

  private final OperationRing ring = TestRings.of(1024, 512);
  private final SlotPublisher records = new SlotPublisher(ring);
  private ReplicatedState state = newState();

  private static ReplicatedState newState() {
    EmptySnapshots service = (operation, answer) -> 0;
    return new ReplicatedState(service, AnswerOutput.NONE, SMALL);
  }

  private void apply(boolean isPublished) {
    assertTrue(isPublished);
    RingSlot slot = ring.slot(ring.lastPublished());
    BytesOperation record = new BytesOperation().wrap(slot.buffer(), slot.offset(), slot.length());
    state.apply(
        slot.kind(),
        1,
        record.at(ring.lastPublished() + 1, 0).by(slot.sessionId(), slot.clientSequence()));
  }

  private void rules(int version, int window) {
    RuleVersions next = new RuleVersions(version, 1);
    apply(records.rules(next, state.rules(), new byte[0], window, LossField.NONE));
  }

  private void send(long sessionId, long from, long to) {
    for (long number = from; number <= to; number++) {
      apply(records.operation(sessionId, number, new UnsafeBuffer(new byte[1]), 0, 1));
    }
  }

  private void openNamed(long sessionId, int window) {
    apply(records.sessionOpen(sessionId, 1, "channel", window));
    apply(
        records.sessionName(
            sessionId,
            new NameRequest(NameAction.OPEN, "alice", state.generationOf("alice"), sessionId, 0)));
  }

  private void restoreIf(boolean isWanted) {
    if (isWanted) {
      ReplicatedState restored = newState();
      Frames.copy(state, restored);
      state = restored;
    }
  }

  private void assertCached(long sessionId, long from, long to) {
    assertArrayEquals(
        LongStream.rangeClosed(from, to).toArray(),
        state.session(sessionId).replies().keptSorted());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldKeepEachSessionsOwnWindow(boolean isRestored) {
    rules(ReplicatedState.RULES, LARGE);
    apply(records.sessionOpen(1, 1, "channel", LARGE));
    apply(records.sessionOpen(2, 1, "channel", SMALL));
    openNamed(3, LARGE);
    LongStream.of(1, 2, 3).forEach(sessionId -> send(sessionId, 1, 100));
    restoreIf(isRestored);
    LongStream.of(1, 2, 3).forEach(sessionId -> send(sessionId, 101, 200));

    assertCached(1, 201 - LARGE, 200);
    assertCached(2, 201 - SMALL, 200);
    assertCached(3, 201 - LARGE, 200);
    assertEquals(LARGE, state.session(1).window());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldGiveANameTheWindowOfItsHolder(boolean isRestored) {
    rules(ReplicatedState.RULES, LARGE);
    openNamed(1, SMALL);
    send(1, 1, 10);
    openNamed(2, LARGE);
    restoreIf(isRestored);
    send(2, 11, 100);
    assertCached(2, 11 - SMALL, 100);
    assertEquals(11 - SMALL, state.session(2).checksums().first());

    openNamed(3, SMALL);
    assertCached(3, 101 - SMALL, 100);
    assertEquals(101 - SMALL, state.session(3).checksums().first());
  }

  @Test
  void shouldAcceptTheLargestWindowThatTheSettingAllows() {
    assertEquals(1 << 20, WindowField.of(1 << 20));
    assertEquals(WindowField.ABSENT, WindowField.of(1 << 21));
  }

  @Test
  void shouldRestoreTheWindowOfANameWithoutASession() {
    rules(ReplicatedState.RULES, LARGE);
    openNamed(1, LARGE);
    send(1, 1, 100);
    apply(records.sessionClose(1, 101, CloseReason.CLIENT));
    restoreIf(true);
    openNamed(2, LARGE);

    assertCached(2, 1, 100);
  }

  @Test
  void shouldGiveANameWithoutASessionTheWindowAtTheUpgrade() {
    rules(9, WindowField.ABSENT);
    openNamed(1, WindowField.ABSENT);
    send(1, 1, SMALL);
    apply(records.sessionClose(1, SMALL + 1, CloseReason.CLIENT));
    rules(ReplicatedState.RULES, 2);
    openNamed(2, LARGE);

    assertCached(2, SMALL - 1, SMALL);
  }

  @Test
  void shouldGiveTheSessionsOfAnEarlierReleaseTheWindowAtTheUpgrade() {
    rules(9, WindowField.ABSENT);
    apply(records.sessionOpen(1, 1, "channel"));
    rules(ReplicatedState.RULES, LARGE);
    send(1, 1, 100);

    assertCached(1, 1, 100);
  }
}
