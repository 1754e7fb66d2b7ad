package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.OutputListener;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.snapshot.LocalDisk;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.storage.DigestFile;
import io.hotpair.engine.internal.storage.MismatchFile;
import io.hotpair.engine.internal.storage.RepairNeededException;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.scan.JournalScan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real nodes restart with another build of their service (S9). */
@Tag("slow")
class ChangedServiceTest {
  private static final long[] EARLIER = {100};
  private static final long[] CHANGED = {200};

  @TempDir private Path directory;
  private PairHarness pair;
  private long lossEpoch;
  private volatile long[] build = EARLIER;

  private void startCluster(int nodes, UnaryOperator<Settings> changes) {
    pair = new PairHarness(directory, "unicast", nodes, () -> new SummingService(build), changes);
    pair.startAll();
    await("all members", pair::isWhole);
    assertEquals(100, add());
  }

  @AfterEach
  void stopCluster() {
    pair.close();
  }

  private long add() {
    await("a primary", () -> pair.primary() >= 0);
    return SummingService.add(pair.replica(pair.primary()));
  }

  private void awaitStoredDigest(int node) {
    long applied = pair.replica(pair.primary()).applied();
    await("a digest", () -> DigestFile.read(pair.journal(node)).ceilingKey(applied) != null);
  }

  private void restart(int node, long[] next) {
    pair.stop(node);
    build = next;
    pair.start(node);
  }

  private Throwable awaitMismatch(int node) {
    await("the node's stop", () -> pair.failure(node) != null);
    Throwable failure = pair.failure(node);
    assertEquals(NoticeCode.REPLAY_MISMATCH, NoticeCode.of(failure.getMessage()));
    assertContains(failure.getMessage(), "Start the earlier build");
    assertContains(failure.getMessage(), "hotpair accept-replay");
    pair.stop(node);
    return failure;
  }

  private List<Long> outputs(int node) {
    List<Long> sums = new ArrayList<>();
    try (JournalScan log = JournalScan.open(pair.journal(node).resolve("outputs"), 1)) {
      while (log.next()) {
        OutputRecord output = new OutputRecord().wrap(log.buffer(), log.offset(), log.length());
        sums.add(output.buffer().getLong(output.offset()));
      }
    }
    return sums;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldChangeNothingAfterASingleOperation(boolean isKilled) throws IOException {
    startCluster(1, UnaryOperator.identity());
    if (isKilled) {
      awaitStoredDigest(0);
      pair.replica(0).simulateCrash();
    }
    pair.stop(0);
    Path node = pair.journal(0);
    byte[] digests = Files.readAllBytes(node.resolve("DIGESTS"));
    long last = JournalReader.open(node).lastSequence();
    Files.createFile(node.resolve("snapshots").resolve("REQUEST"));

    // This build would also raise the service version, which the earlier one could not apply.
    for (int launch = 0; launch < 2; launch++) {
      restart(0, new long[] {200, 200});
      assertFalse(awaitMismatch(0) instanceof RepairNeededException);
    }

    assertEquals(List.of(100L), outputs(0));
    assertArrayEquals(digests, Files.readAllBytes(node.resolve("DIGESTS")));
    assertEquals(last, JournalReader.open(node).lastSequence());
    assertEquals(List.of(), new SnapshotStore(node).list());
    restart(0, EARLIER);
    assertEquals(200, add());
    await("the mismatch is forgotten", () -> !Files.exists(node.resolve("MISMATCH")));
  }

  @Test
  void shouldStoreDigestsUnderALoadThatIsNeitherQuietNorHeavy() {
    startCluster(1, settings -> settings.with(Setting.DIGEST_INTERVAL, Integer.MAX_VALUE));
    try (AsyncClient client = pair.replica(0).client()) {
      long from = pair.replica(0).applied() + 10;
      await(
          "a digest",
          () -> client.submit(new byte[1], Duration.ofMinutes(2)).thenApply(any -> 1).join(),
          () -> DigestFile.read(pair.journal(0)).ceilingKey(from) != null);
      pair.replica(0).simulateCrash();
    }

    restart(0, CHANGED);

    awaitMismatch(0);
  }

  @Test
  void shouldStoreTheLastDigestAgainIfItIsDeletedOnAQuietNode() throws IOException {
    startCluster(1, UnaryOperator.identity());
    awaitStoredDigest(0);
    Files.delete(pair.journal(0).resolve("DIGESTS"));

    restart(0, CHANGED);

    awaitMismatch(0);
  }

  @Test
  void shouldPassABuildWithANewServiceVersion() {
    startCluster(1, UnaryOperator.identity());
    long[] versioned = {100, 1};

    restart(0, versioned);
    await("the new version", () -> add() % 100 == 1);
    long sum = add();
    restart(0, versioned);

    assertEquals(sum + 1, add());
  }

  @Test
  void shouldPassOverDamagedDigests() throws IOException {
    startCluster(1, UnaryOperator.identity());
    pair.stop(0);
    Path file = pair.journal(0).resolve("DIGESTS");
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length - 3 * Long.BYTES] ^= 1;
    Files.write(file, bytes);

    pair.start(0);

    assertEquals(200, add());
  }

  @Test
  void shouldPassOverTheDigestsOfAnEarlierClusterWithTheSameEpochs(@TempDir Path other)
      throws IOException {
    startCluster(1, UnaryOperator.identity());
    pair.close();
    byte[] digests = Files.readAllBytes(pair.journal(0).resolve("DIGESTS"));
    build = CHANGED;
    pair = new PairHarness(other, "unicast", 1, () -> new SummingService(build)).startAll();
    assertEquals(200, add());
    assertEquals(400, add());
    pair.stop(0);
    Files.write(pair.journal(0).resolve("DIGESTS"), digests);

    pair.start(0);

    assertEquals(600, add());
  }

  @Test
  void shouldStopAStandbyAtEveryLaunchOfAChangedBuild() {
    startCluster(2, UnaryOperator.identity());
    int standby = 1 - pair.primary();
    awaitStoredDigest(standby);

    for (int launch = 0; launch < 2; launch++) {
      restart(standby, CHANGED);
      assertFalse(awaitMismatch(standby) instanceof RepairNeededException);
    }

    restart(standby, EARLIER); // the same classes, so the node takes it for the same build
    await("a hot standby", pair::isWhole);
    assertFalse(Files.exists(pair.journal(standby).resolve("given-up")));
    assertEquals(200, add());
  }

  private void takeSnapshot(int node) throws IOException {
    Path request = new SnapshotStore(pair.journal(node)).directory().resolve("REQUEST");
    Files.createFile(request);
    await("a snapshot", () -> !Files.exists(request));
  }

  @Test
  void shouldGiveAPeerTheSnapshotBeforeAcceptedResults() throws IOException {
    startCluster(2, UnaryOperator.identity());
    int primary = pair.primary();
    int standby = 1 - primary;
    takeSnapshot(primary);
    assertEquals(200, add());
    pair.stop(standby);
    assertEquals(300, add());
    restart(primary, CHANGED);
    awaitMismatch(primary);
    MismatchFile mismatch = new MismatchFile(LocalDisk.INSTANCE, pair.journal(primary));
    mismatch.accept(mismatch.read().orElseThrow(), "a test");
    pair.start(primary);
    assertEquals(700, add()); // the first operation is in the snapshot, and keeps its result
    IoUtil.delete(pair.journal(standby).toFile(), false);

    pair.start(standby);

    await("the standby's fate", () -> pair.failure(standby) != null || pair.isWhole());
    assertNull(pair.failure(standby));
    pair.stop(primary);
    await("a failover", () -> pair.primary() == standby || pair.failure(standby) != null);
    assertEquals(900, add());
    assertEquals("[100, gone 2 to 3, 700, 900]", received(standby, 900).toString());
  }

  @Test
  void shouldPublishLaterResultsUnderANewLossEpoch() throws IOException {
    startCluster(1, UnaryOperator.identity());
    assertEquals(List.of("100"), received(0, 100));
    long first = lossEpoch;
    restart(0, EARLIER);
    assertEquals(List.of("100", "200"), received(0, add()));
    assertEquals(first, lossEpoch);

    restart(0, CHANGED);
    awaitMismatch(0);
    MismatchFile mismatch = new MismatchFile(LocalDisk.INSTANCE, pair.journal(0));
    mismatch.accept(mismatch.read().orElseThrow(), "a test");
    pair.start(0);
    assertEquals(List.of("gone 1 to 2", "600"), received(0, add()));
    long second = lossEpoch;
    assertTrue(second > first);

    takeSnapshot(0);
    restart(0, CHANGED);
    assertEquals(List.of("gone 1 to 2", "600", "800"), received(0, add()));
    assertEquals(second, lossEpoch);
  }

  /** Subscribes from the start until an output has the given sum, and notes the loss epoch. */
  private List<String> received(int node, long last) {
    List<String> events = new ArrayList<>();
    OutputListener listener =
        new OutputListener() {
          @Override
          public void onOutput(Output output) {
            events.add(Long.toString(output.buffer().getLong(output.offset())));
          }

          @Override
          public boolean onGone(long from, long to) {
            return events.add("gone " + from + " to " + to);
          }
        };
    FollowerContext context =
        new FollowerContext()
            .settings(pair.settings(node))
            .streamName("sums")
            .after(0, 0)
            .listener(listener);
    try (StreamFollower follower = StreamFollower.follow(context)) {
      await("the last output", follower::poll, () -> events.contains(Long.toString(last)));
      lossEpoch = follower.lossEpoch();
      return events;
    }
  }

  @Test
  void shouldStopAnObserver() {
    startCluster(1, settings -> settings.with(Setting.OBSERVERS, "1=127.0.0.1"));
    ReplicaContext first = new ReplicaContext().settings(pair.settings(1));
    try (Replica observer = Replica.launch(first.service(new SummingService(EARLIER)))) {
      awaitStoredDigest(1);
      assertTrue(observer.isRunning());
    }

    ReplicaContext second = new ReplicaContext().settings(pair.settings(1));
    try (Replica observer = Replica.launch(second.service(new SummingService(CHANGED)))) {
      await("the observer's stop", () -> pair.hasEvent(1, "replayMismatch"));
      assertFalse(observer.isRunning());
    }

    assertEquals(List.of(100L), outputs(1));
  }
}
