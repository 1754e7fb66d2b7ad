package io.hotpair.engine.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.kernel.state.AnswerOutput;
import io.hotpair.engine.kernel.state.RecordPlayer;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.engine.replay.JournalReplay;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.journal.JournalCursor;
import io.hotpair.testing.LongStateService;
import org.agrona.MutableDirectBuffer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Replay, skip, snapshot and restore work at any sequence (T2). */
@Tag("slow")
@Tag("mutation")
class InsideABatchTest extends BackupFixture {
  @BeforeEach
  void appendRecords4To15AndSkip9() {
    node.inOneBatch(() -> node.runTo(8).skipNext().runTo(15));
  }

  private JournalReplay replay(long toSequence) {
    return JournalReplay.open(
        new JournalReplay.Context()
            .directory(node.directory)
            .service(new FakeNode.Sum())
            .toSequence(toSequence));
  }

  @Test
  void shouldReplayToEachSequenceWithTheDigestOfAnUnbatchedJournal() {
    try (FakeNode plain = new FakeNode(newDirectory(), CLUSTER_ID)) {
      plain.runTo(8).skipNext().runTo(15);
      for (int n = 4; n <= 15; n++) {
        try (JournalReplay replay = replay(n)) {
          assertEquals(n, replay.run());
          assertEquals(plain.digests.get(n), replay.state().digest());
        }
      }
    }
  }

  @Test
  void shouldRestoreFromASnapshotToAPointInTheSameBatch() {
    ReplicatedState state = new ReplicatedState(new FakeNode.Sum(), new AnswerOutput() {}, 16);
    apply(state, 6);
    SnapshotHeader header =
        new SnapshotHeader(
            node.settings.get(Setting.CLUSTER),
            state.serviceName(),
            6,
            1,
            EpochNanos.of(FakeNode.timeOf(6)),
            state.digest(),
            node.journal.epochs().upTo(6));
    new SnapshotStore(node.directory).write(header, state, Pacer.none());
    node.assertReplaysTo(15, node.directory);
    node.backUp(backup);

    assertEquals(0, assertRestores(5, from(backup).toSequence(5)).snapshotSequence());
    assertEquals(
        6, assertRestores(11, from(backup).toTime(FakeNode.timeOf(11))).snapshotSequence());
  }

  @Test
  void shouldStopAtTheOperationThatThrows() {
    ReplicatedService throwing =
        new LongStateService() {
          @Override
          public int onOperation(Operation operation, MutableDirectBuffer answer) {
            if (operation.sequence() >= 9) {
              throw new IllegalStateException("a bug");
            }
            return 0;
          }
        };
    ReplicatedState state = new ReplicatedState(throwing, new AnswerOutput() {}, 16);

    assertThrows(IllegalStateException.class, () -> apply(state, 15));
    assertEquals(10, state.failedAt());
  }

  private void apply(ReplicatedState state, long toSequence) {
    state.skipping(node.journal::skips);
    try (JournalCursor cursor = node.journal.cursor(1)) {
      while (cursor.next() && cursor.sequence() <= toSequence) {
        new RecordPlayer(cursor.fields()).apply(state);
      }
    }
  }
}
