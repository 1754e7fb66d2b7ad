package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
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
import java.util.List;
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

  private static Settings manySnapshots(Settings settings) {
    return settings
        .with(Setting.SNAPSHOT_OPERATIONS, COUNT / 3)
        .with(Setting.SNAPSHOT_KEEP, 100)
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

  /**
   * Sends a round of operations, and checks that they continue after the given number of rounds.
   */
  private static void offer(PairHarness pair, int earlierRounds) {
    TallyLoad load = new TallyLoad();
    load.continueAfter((long) earlierRounds * COUNT);
    try (HotpairClient client = pair.connect(load)) {
      client.awaitOpen(10_000);
      load.offer(client, COUNT);
      load.awaitAnswers(client);
    }
  }

  private static long lastOf(Path journal) {
    return JournalReader.open(journal).lastSequence();
  }

  private static Path copyOf(PairHarness pair) {
    return pair.journal(LATE).resolve(SetAside.DIRECTORY_NAME).resolve("1");
  }

  /** Both nodes get a round. Returns the last shared record, and leaves the late node serving. */
  private static long split(PairHarness pair) {
    await("both nodes in their places", pair::isWhole);
    offer(pair, 0);
    pair.stop(FORCED);
    await("node 1 carries on", () -> pair.primary() == LATE);
    return lastOf(pair.journal(FORCED));
  }

  /** Promotes the stopped node, and lets the late one return. Returns that one's last record. */
  private static long promoteAndReturn(PairHarness pair) {
    pair.stop(LATE);
    long had = lastOf(pair.journal(LATE));
    pair.start(FORCED);
    pair.force(FORCED);
    pair.start(LATE);
    await("node 1 gives up what it had", () -> pair.failure(LATE) != null);
    assertInstanceOf(DivergentHistoryException.class, pair.failure(LATE));
    pair.stop(LATE);
    pair.start(LATE);
    await("node 1 is hot again", pair::isWhole);
    return had;
  }

  @Test
  void shouldKeepWhatIsSharedAndPutTheRestBackOnDemand() throws IOException {
    try (PairHarness pair =
        new PairHarness(directory, TallyService::new, OtherHistoryTest::manySnapshots).startAll()) {
      long shared = split(pair);
      offer(pair, 1);
      offer(pair, 2);
      await("a snapshot of node 1", () -> hasSnapshotBehind(pair.journal(LATE), shared));

      long had = promoteAndReturn(pair);

      assertEquals(shared, pair.lastNumber(LATE, "historyTruncated", "keptTo"));
      assertFalse(hasSnapshotBehind(pair.journal(LATE), shared + COUNT));
      offer(pair, 1); // the forced promotion has lost two acknowledged rounds
      await(
          "both have applied the same",
          () -> pair.replica(FORCED).applied() == pair.replica(LATE).applied());
      assertNull(pair.failure(LATE));
      assertEquals(had, lastOf(copyOf(pair)));
      assertTrue(hasSnapshotBehind(copyOf(pair), shared));
      String events = Files.readString(pair.journal(LATE).resolve("events.jsonl"));
      assertTrue(events.contains(copyOf(pair).toString()), events);

      putBack(pair);
      offer(pair, 3);
    }
  }

  /** Follows "Put an abandoned history back" in recovery.md. */
  private void putBack(PairHarness pair) throws IOException {
    pair.stop(LATE);
    await("node 0 serves alone", () -> pair.view().members().size() == 1);
    pair.stop(FORCED);
    Path elsewhere = Files.createDirectory(directory.resolve("elsewhere"));
    for (String name : List.of("segments", "snapshots", "outputs", "DIGESTS")) {
      moveIfPresent(pair.journal(LATE), elsewhere, name);
      moveIfPresent(copyOf(pair), pair.journal(LATE), name);
    }
    pair.start(LATE);
    pair.force(LATE);
    pair.start(FORCED);
    await("node 0 gives up what it had", () -> pair.failure(FORCED) != null);
    pair.stop(FORCED);
    pair.start(FORCED);
    await("node 0 is hot again", pair::isWhole);
  }

  private static void moveIfPresent(Path from, Path to, String name) throws IOException {
    if (Files.exists(from.resolve(name))) {
      Files.move(from.resolve(name), to.resolve(name));
    }
  }

  @Test
  void shouldStartEmptyIfNoSnapshotLeadsToTheLastSharedRecord() throws IOException {
    try (PairHarness pair = PairHarness.ofPruningNodes(directory, same -> same).startAll()) {
      long shared = split(pair);
      for (int round = 1; pair.firstSequence(LATE) <= shared + 1; round++) {
        assertTrue(round < 100, "node 1 never prunes");
        offer(pair, round);
      }

      long had = promoteAndReturn(pair);

      assertEquals(0, pair.lastNumber(LATE, "historyTruncated", "keptTo"));
      assertEquals(had, lastOf(copyOf(pair)));
      pair.stop(FORCED);
      offer(pair, 1);
    }
  }
}
