package io.hotpair.engine.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import java.io.IOException;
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
      PairHarness.await("both nodes in their places", client, pair::isWhole);
      load.offer(client, MANY);
      load.awaitAnswers(client);
      int hot = 1 - pair.primary();
      PairHarness.await("pruned", client, () -> pair.firstSequence(hot) > 1);
      pair.stop(hot);
      load.offer(client, FEW);
      load.awaitAnswers(client);
      pair.start(hot);
      PairHarness.await("whole again", client, pair::isWhole);
      PairHarness.await("restored", client, () -> pair.hasEvent(hot, "restored"));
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
                .with(Setting.SNAPSHOT_PRIMARY_FACTOR, 0); // no snapshots while the node serves
    try (PairHarness pair = PairHarness.ofPruningNodes(directory, changes).startAll();
        HotpairClient client = pair.connect(load)) {
      PairHarness.await("both nodes in their places", client, pair::isWhole);
      load.offer(client, FEW);
      load.awaitAnswers(client);
      int primary = pair.primary();
      pair.stop(primary);
      long applied = pair.lastNumber(primary, "stopped", "applied");
      pair.start(primary);
      PairHarness.await("whole again", client, pair::isWhole);
      PairHarness.await(
          "restored", client, () -> pair.lastNumber(primary, "restored", "sequence") == applied);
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
      PairHarness.await("both nodes in their places", client, pair::isWhole);
      int hot = 1 - pair.primary();
      pair.stop(hot);
      load.offer(client, MANY);
      load.awaitAnswers(client);
      PairHarness.await(
          "a snapshot", client, () -> pair.lastNumber(1 - hot, "snapshot", "sequence") > MANY / 2);
      pair.start(hot);
      PairHarness.await("whole again", client, pair::isWhole);
      PairHarness.await("received", client, () -> pair.hasEvent(hot, "snapshotReceived"));
      assertEquals(1, pair.firstSequence(1 - hot));
      load.offer(client, FEW);
      load.awaitAnswers(client);
      pair.stopInSameState(client);
    }
  }
}
