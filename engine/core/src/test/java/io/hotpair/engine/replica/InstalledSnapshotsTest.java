package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.internal.snapshot.SnapshotManager;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.status.NodePosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real node without a service factory has only the snapshots that its primary has sent. */
@Tag("slow")
class InstalledSnapshotsTest {
  private static final int SEGMENT_RECORDS = 10;

  @TempDir private Path directory;

  @Test
  void shouldKeepOnlyTheConfiguredNumber() throws IOException {
    try (PairHarness pair =
        new PairHarness(
            directory,
            "unicast",
            2,
            () -> new SummingService(1),
            InstalledSnapshotsTest::pruning)) {
      pair.start(0, settings -> settings.with(Setting.SNAPSHOT_KEEP, 1));
      pair.launchWithoutFactory(1);
      await("both members", pair::isWhole);
      List<Long> installed = new ArrayList<>();
      for (int i = 0; i < 3; i++) {
        pair.stop(1);
        installed.add(0, pruneBeyondTheStandby(pair));
        pair.launchWithoutFactory(1);
        await("both members", pair::isWhole);
      }

      await("two snapshots", () -> snapshots(pair, 1).size() == 2);
      assertEquals(installed.subList(0, 2), snapshots(pair, 1));
      // A backup relies on these counters to tell pruned segments from deleted ones.
      NodePosition position = NodePosition.ofRunningNode(pair.journal(1)).orElseThrow();
      assertEquals(installed.get(0) + 1, position.firstRecord());
      assertEquals(1, position.firstOutput());
    }
  }

  private static Settings pruning(Settings settings) {
    return settings
        .with(Setting.JOURNAL_SEGMENT_RECORDS, SEGMENT_RECORDS)
        .with(Setting.RETENTION_HOLD_RECORDS, 0)
        .with(Setting.SNAPSHOT_COMPARE, false) // without a factory, nothing could be compared
        .with(Setting.SNAPSHOT_KEEP, 2);
  }

  /** Returns the primary's new snapshot. */
  private static long pruneBeyondTheStandby(PairHarness pair) throws IOException {
    await("the primary", () -> pair.primary() == 0);
    long shared = pair.replica(0).held();
    for (int i = 0; i < SEGMENT_RECORDS; i++) {
      SummingService.add(pair.replica(0));
    }
    Path snapshots = new SnapshotStore(pair.journal(0)).directory();
    Files.createFile(snapshots.resolve(SnapshotManager.REQUEST_NAME));
    await("a pruned journal", () -> pair.firstSequence(0) > shared + 1);
    return snapshots(pair, 0).get(0);
  }

  private static List<Long> snapshots(PairHarness pair, int node) {
    return new SnapshotStore(pair.journal(node))
        .list().stream().map(SnapshotStore.Entry::sequence).toList();
  }
}
