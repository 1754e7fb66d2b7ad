package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.kernel.node.DivergentHistoryException;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.directory.SetAside;
import io.hotpair.samples.TallyService;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A node serves alone and stops. An operator forces the promotion of the other node, and then the
 * first node returns.
 */
@Tag("slow")
class OtherHistoryTest {
  private static final int COUNT = 3_000;
  private static final int FORCED = 0;
  private static final int LATE = 1;

  @TempDir private Path directory;

  private static Settings often(Settings settings) {
    return settings
        .with(Setting.SNAPSHOT_OPERATIONS, COUNT / 3)
        .with(Setting.SNAPSHOT_PRIMARY_FACTOR, 1)
        .with(Setting.SNAPSHOT_CPU_PERCENT, 100)
        .with(Setting.DIGEST_INTERVAL, 64);
  }

  private static boolean hasSnapshotBehind(Path node, long sequence) {
    return TestFiles.list(node.resolve("snapshots"))
        .map(file -> file.getFileName().toString())
        .filter(name -> name.startsWith("s"))
        .anyMatch(name -> Long.parseLong(name.substring(1, name.indexOf('-'))) > sequence);
  }

  private void offer(PairHarness pair) {
    TallyLoad load = new TallyLoad();
    try (HotpairClient client = pair.connect(load)) {
      client.awaitOpen(10_000);
      load.offer(client, COUNT);
      load.awaitAnswers(client);
    }
  }

  @Test
  void shouldReinitializeAndKeepItsOldFiles() throws IOException {
    try (PairHarness pair =
        new PairHarness(directory, TallyService::new, OtherHistoryTest::often).startAll()) {
      await("both nodes in their places", pair::isWhole);
      pair.stop(FORCED);
      final long shared = JournalReader.open(pair.journal(FORCED)).lastSequence();
      await("node 1 carries on", () -> pair.primary() == LATE);
      offer(pair);
      await("a snapshot of node 1", () -> hasSnapshotBehind(pair.journal(LATE), shared));
      pair.stop(LATE);
      final long had = JournalReader.open(pair.journal(LATE)).lastSequence();

      pair.start(FORCED);
      pair.force(FORCED);
      pair.start(LATE);
      await("node 1 gives up what it had", () -> pair.failure(LATE) != null);
      assertInstanceOf(DivergentHistoryException.class, pair.failure(LATE));
      pair.stop(LATE);
      pair.start(LATE);
      await("node 1 is hot again", pair::isWhole);
      // the first answer is 1 again, because the forced promotion lost the acknowledged operations
      offer(pair);
      await(
          "both have applied the same",
          () -> pair.replica(FORCED).applied() == pair.replica(LATE).applied());
      assertEquals(null, pair.failure(LATE));

      Path kept = pair.journal(LATE).resolve(SetAside.DIRECTORY_NAME).resolve("1");
      assertEquals(had, JournalReader.open(kept).lastSequence());
      assertTrue(hasSnapshotBehind(kept, shared));
      String events = Files.readString(pair.journal(LATE).resolve("events.jsonl"));
      assertTrue(events.contains("\"historyGivenUp\"") && events.contains(kept.toString()), events);
    }
  }
}
