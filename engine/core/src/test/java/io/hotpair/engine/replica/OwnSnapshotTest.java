package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.snapshot.SnapshotManager;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class OwnSnapshotTest {
  private static final int MANY = 10_000;
  private static final int FEW = 100;

  @TempDir private Path directory;

  @Test
  void shouldStartFromItsSnapshotAndReplayTheLaterRecords() throws IOException {
    TallyLoad load = new TallyLoad();
    try (PairHarness pair =
            PairHarness.ofPruningNodes(directory, UnaryOperator.identity()).startAll();
        HotpairClient client = pair.connect(load)) {
      await("both nodes in their places", client::poll, pair::isWhole);
      load.offer(client, MANY);
      load.awaitAnswers(client);
      int hot = 1 - pair.primary();
      await("pruned", client::poll, () -> pair.firstSequence(hot) > 1);
      pair.stop(hot);
      load.offer(client, FEW);
      load.awaitAnswers(client);
      pair.start(hot);
      await("whole again", client::poll, pair::isWhole);
      await("restored", client::poll, () -> pair.hasEvent(hot, "restored"));
      load.offer(client, FEW);
      load.awaitAnswers(client);
      pair.stopInSameState(client);
    }
  }

  @Test
  void shouldLeaveASnapshotOfItsLastRecordAndReplayNone() throws IOException {
    TallyLoad load = new TallyLoad();
    UnaryOperator<Settings> changes =
        settings ->
            settings
                .with(Setting.SNAPSHOT_REPLAY_RECORDS, 50)
                .with(Setting.SNAPSHOT_PRIMARY_FACTOR, 0); // no scheduled snapshots
    try (PairHarness pair = PairHarness.ofPruningNodes(directory, changes).startAll();
        HotpairClient client = pair.connect(load)) {
      await("both nodes in their places", client::poll, pair::isWhole);
      load.offer(client, FEW);
      load.awaitAnswers(client);
      int primary = pair.primary();
      Path snapshots = new SnapshotStore(pair.journal(primary)).directory();
      Files.createFile(snapshots.resolve(SnapshotManager.REQUEST_NAME));
      await(
          "a last snapshot needs a proof (S6)",
          client::poll,
          () -> pair.hasEvent(primary, "snapshot"));
      load.offer(client, FEW);
      load.awaitAnswers(client);
      pair.stop(primary);
      long applied = pair.lastNumber(primary, "stopped", "applied");
      pair.start(primary);
      await("whole again", client::poll, pair::isWhole);
      await(
          "restored",
          client::poll,
          () -> pair.lastNumber(primary, "restored", "sequence") == applied);
      load.offer(client, FEW);
      load.awaitAnswers(client);
      pair.stopInSameState(client);
    }
  }

  @Test
  void shouldTakeThePrimarysSnapshotInPlaceOfManyRecordsThatItMissed() throws IOException {
    TallyLoad load = new TallyLoad();
    UnaryOperator<Settings> changes =
        settings ->
            settings
                .with(Setting.JOURNAL_SEGMENT_RECORDS, 1_000_000)
                .with(Setting.SNAPSHOT_REPLAY_RECORDS, 500);
    try (PairHarness pair = PairHarness.ofPruningNodes(directory, changes).startAll();
        HotpairClient client = pair.connect(load)) {
      await("both nodes in their places", client::poll, pair::isWhole);
      int hot = 1 - pair.primary();
      pair.stop(hot);
      load.offer(client, MANY);
      load.awaitAnswers(client);
      await(
          "a snapshot",
          client::poll,
          () -> pair.lastNumber(1 - hot, "snapshot", "sequence") > MANY / 2);
      pair.start(hot);
      await("whole again", client::poll, pair::isWhole);
      await("received", client::poll, () -> pair.hasEvent(hot, "snapshotReceived"));
      assertEquals(1, pair.firstSequence(1 - hot));
      load.offer(client, FEW);
      load.awaitAnswers(client);
      pair.stopInSameState(client);
    }
  }
}
