package io.hotpair.engine.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.snapshot.OutputRebuilder;
import io.hotpair.engine.internal.snapshot.SnapshotFile;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.status.NodePosition;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.replay.JournalReplay;
import io.hotpair.journal.record.SkipTable;
import io.hotpair.journal.record.SkipTable.Skip;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Skips reach everything that is derived from a node's files. The service applies any operation,
 * like a fixed build.
 */
@Tag("slow")
@Tag("mutation")
class SkippedHistoryTest extends BackupFixture {
  @Test
  void shouldRestoreEveryPointAroundTwoSkips() {
    node.runTo(10).snapshot().backUp(backup);
    node.skipNext().runTo(20).newEpoch().skipNext().runTo(30).backUp(backup);

    node.assertReplaysTo(30, backup);
    for (long sequence : new long[] {10, 11, 21, 30}) {
      assertRestores(sequence, from(backup).toSequence(sequence));
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 6", "1, 6", "0, 7", "1, 7"})
  void shouldCopyOnlyTheOutputsOfASkippedRecordThatTheNodeCounts(int call, long counted) {
    node.runTo(10).journal.storeSkips(new SkipTable(List.of(new Skip(1, 10, call))));
    BackupContext context = node.backupContext(backup);
    context.positions =
        path ->
            Optional.of(
                new NodePosition(
                    10, counted, FakeNode.timeOf(10), NodePosition.UNKNOWN, NodePosition.UNKNOWN));

    FakeNode.run(context);

    assertEquals(
        counted, Restore.run(from(backup).node(in(newDirectory()))).clusters().get(0).outputs());
  }

  @Test
  void shouldRefuseToContinueABackupWithOtherSkips() {
    node.runTo(10).skipNext().backUp(backup);
    node.journal.storeSkips(SkipTable.NONE);

    assertRefused("whether record 11 was skipped", () -> node.backUp(backup));
  }

  @Test
  void shouldArchiveSkips() {
    Path archive = newDirectory();
    try (FakeNode pruning =
        new FakeNode(in(newDirectory()).with(Setting.RETENTION_ARCHIVE_DIR, archive), CLUSTER_ID)) {
      pruning.runTo(10).skipNext().runTo(45).snapshotAndPrune();

      pruning.assertReplaysTo(40, archive);
    }
  }

  @Test
  void shouldReplayAndRestoreThroughASkipOfAnEarlierRelease() {
    skipAsEarlierRelease();
    node.rules(ReplicatedState.RULES).runTo(20).snapshot().runTo(30).backUp(backup);

    assertRestores(15, from(backup).toSequence(15));
    try (JournalReplay replay =
        JournalReplay.open(
            new JournalReplay.Context().directory(backup).service(new FakeNode.Sum()))) {
      replay.run();
      assertEquals(node.digests.get(30), replay.state().digest());
    }
  }

  @Test
  void shouldRebuildOutputsOnlyIfTheyLeadToTheSnapshot() {
    SnapshotStore store = skipAsEarlierRelease();
    node.runTo(20).snapshot();
    OutputRebuilder rebuilder = new OutputRebuilder(node.journal, store, node.outputs);

    node.outputs.cut(3);
    rebuilder.rebuild(newest(store), FakeNode.Sum::new, 16);
    assertEquals(15, node.outputs.lastSequence());

    node.outputs.cut(3);
    store.delete(store.list().get(1));
    assertThrows(
        SnapshotException.class, () -> rebuilder.rebuild(newest(store), FakeNode.Sum::new, 16));
    assertEquals(3, node.outputs.lastSequence());
  }

  /** Skips record 11, so that only a snapshot shows it. */
  private SnapshotStore skipAsEarlierRelease() {
    node.rules(6).runTo(10).skipNext().snapshot();
    node.journal.storeSkips(SkipTable.NONE);
    SnapshotStore store = new SnapshotStore(node.directory);
    store.onStart(newest(store));
    return store;
  }

  private static SnapshotFile newest(SnapshotStore store) {
    return SnapshotFile.verifyOrSkip(store.list().get(0).path(), (path, why) -> {});
  }
}
