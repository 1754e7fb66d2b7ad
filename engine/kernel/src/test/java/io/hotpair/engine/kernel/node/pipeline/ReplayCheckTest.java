package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.StoredDigest;
import io.hotpair.engine.kernel.node.LogRig;
import io.hotpair.engine.kernel.node.ScriptedService;
import io.hotpair.engine.kernel.node.Silent;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.journal.Journal;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.SkipTable;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Whole replays are tested in {@code ReplayTest}. */
class ReplayCheckTest {
  @Test
  void shouldConfirmOutputsUpToTheLastMatchUntilAllDigestsHaveMatched() {
    EpochTable epochs = new LogRig().with(1, 30).epochs;
    Journal journal =
        Silent.except(
            Journal.class, (method, any) -> method.equals("epochs") ? epochs : SkipTable.NONE);
    ReplicatedState state =
        new ReplicatedState(new ScriptedService(), Silent.of(AnswerOutput.class), 16);
    ReplayCheck check = new ReplayCheck(state, journal);
    int history = StoredDigest.historyOf(0, 7, SkipTable.NONE);
    check.expect(
        LongStream.of(10, 20)
            .mapToObj(at -> new StoredDigest(at, state.digest(), 1, history))
            .toList(),
        0,
        5);
    assertEquals(5, check.confirmedTo());
    assertFalse(check.isDue(9));

    check.compare(1, 10, 7);
    assertEquals(10, check.confirmedTo());

    check.compare(1, 20, 7);
    assertEquals(Long.MAX_VALUE, check.confirmedTo());
  }

  @Test
  void shouldNotLetASnapshotReplaceTheRecordsAtWhichTheBuildHasDiffered() {
    ReplicatedState state =
        new ReplicatedState(new ScriptedService(), Silent.of(AnswerOutput.class), 16);
    ReplayCheck check = new ReplayCheck(state, Silent.of(Journal.class));
    check.expect(List.of(), 10, 5);

    assertEquals(
        10, assertThrows(ReplayMismatchException.class, () -> check.onRestored(9, 100)).sequence());
    check.onRestored(10, 100);
  }

  @Test
  void shouldNotLetTheNextLaunchStartFromThatSnapshot() {
    ReplicatedState state =
        new ReplicatedState(new ScriptedService(), Silent.of(AnswerOutput.class), 16);
    ReplayCheck check = new ReplayCheck(state, Silent.of(Journal.class));

    check.expect(List.of(), 10, 100);

    assertTrue(check.isPending());
    assertEquals(
        10, assertThrows(ReplayMismatchException.class, check::requireComparable).sequence());
  }
}
