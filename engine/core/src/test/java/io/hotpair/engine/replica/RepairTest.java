package io.hotpair.engine.replica;

import static io.hotpair.testing.Await.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.client.AsyncClient;
import io.hotpair.engine.client.FollowerContext;
import io.hotpair.engine.client.HotpairClient;
import io.hotpair.engine.client.Output;
import io.hotpair.engine.client.StreamFollower;
import io.hotpair.engine.config.Setting;
import io.hotpair.engine.events.NoticeCode;
import io.hotpair.engine.internal.status.ProcessFile;
import io.hotpair.engine.internal.status.ProcessState;
import io.hotpair.engine.internal.storage.RepairNeededException;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.directory.JournalReader;
import io.hotpair.journal.directory.SetAside;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.testing.AnswerCounter;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Repair from the peer (B3), with real files and a real network. */
@Tag("slow")
class RepairTest {
  /** Makes the values of operations and outputs easy to find in a file. */
  private static final long MARK = 0x5EED_0000_0000_0000L;

  /** More outputs than a node verifies at its start or keeps in memory. */
  private static final int MANY = 35_000;

  private static final int FEW = 1_000;

  @TempDir private Path directory;
  private PairHarness pair;
  private long offered;
  private long received;

  @BeforeEach
  void startPair() {
    pair =
        new PairHarness(
                directory,
                PublishingService::new,
                settings ->
                    settings
                        .with(Setting.SNAPSHOT_CPU_PERCENT, 100)
                        .with(Setting.SNAPSHOT_KEEP, 1)
                        .with(Setting.JOURNAL_SEGMENT_RECORDS, 3 * FEW)
                        .with(Setting.DIGEST_INTERVAL, 1))
            .startAll();
    await("a hot standby", pair::isWhole);
  }

  @AfterEach
  void stopPair() {
    pair.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"segments", "outputs"})
  void shouldRepairWhatItFindsAtItsStart(String part) throws IOException {
    offer(FEW);
    int node = stopStandby();
    flipValue(pair.journal(node).resolve(part), 100);

    pair.start(node);

    assertRepaired(node, part);
  }

  @Test
  void shouldRepairInAHostWithoutAnotherRunningReplica() throws IOException {
    offer(FEW);
    int node = stopStandby();
    flipValue(pair.journal(node).resolve("segments"), 100);

    try (ReplicaHost host = ReplicaHost.launch(pair.settings(node), 1)) {
      pair.launch(node, new ReplicaContext().settings(pair.settings(node)).host(host));

      assertRepaired(node, "segments");
    }
  }

  @Test
  void shouldRepairItsOnlySnapshot() throws IOException {
    offer(FEW);
    int node = 1 - pair.primary();
    for (int round = 0; round < 100 && pair.firstSequence(node) == 1; round++) {
      offer(FEW);
      takeSnapshot(node);
    }
    stopStandby();
    for (Path file : DurableFiles.list(pair.journal(node).resolve("snapshots"))) {
      flip(file, Files.size(file) / 2);
    }

    pair.start(node);

    assertRepaired(node, "snapshots");
  }

  @Test
  void shouldRecreateOutputsThatAreOlderThanItsSnapshot() throws IOException {
    offer(FEW);
    takeSnapshot(1 - pair.primary());
    int node = stopStandby();
    Path outputs = pair.journal(node).resolve("outputs");
    Files.move(outputs, directory.resolve("lost"));

    pair.start(node);

    await("both are members", pair::isWhole);
    await("the rebuild", () -> pair.hasEvent(node, "outputsRebuilt"));
    assertEquals(1, JournalReader.open(outputs).firstSequence());
  }

  @Test
  void shouldFetchOutputsThatItCannotRecreateAndKeepTheEarlierOnes() throws IOException {
    offer(FEW);
    takeSnapshot(1 - pair.primary());
    int node = stopStandby();
    Path files = pair.journal(node);
    try (ChronicleJournal log =
        ChronicleJournal.open(
            new ChronicleJournal.Context()
                .directory(files.resolve("outputs"))
                .clusterName("hotpair")
                .nodeId(node))) {
      log.cut(3);
    }

    pair.launchWithoutFactory(node);
    relaunchAfterFailure(node);

    assertRepaired(node, "snapshots");
    assertEquals(
        3, JournalReader.open(files.resolve("given-up/1/outputs/given-up/1")).lastSequence());
  }

  @Test
  void shouldStopOnlyOneNodeIfBothFindCorruptionWhileTheyServe() throws IOException {
    offer(MANY);
    for (int node = 0; node < 2; node++) {
      flipValue(pair.journal(node).resolve("outputs"), 100 + node);
    }

    followUntil("a stop", () -> pair.failure(0) != null || pair.failure(1) != null);

    int stopped = pair.failure(0) != null ? 0 : 1;
    assertInstanceOf(RepairNeededException.class, pair.failure(stopped));
    pair.stop(stopped);
    offer(FEW);
    assertNull(pair.failure(1 - stopped));
  }

  @Test
  void shouldStopAndKeepItsFilesIfTheyMayBeTheOnlyCopy() throws IOException {
    int other = stopStandby();
    int node = 1 - other;
    offer(FEW);
    pair.stop(node);
    flipValue(pair.journal(node).resolve("segments"), 100);
    pair.start(other);

    String message = assertThrows(JournalException.class, () -> pair.start(node)).getMessage();

    assertTrue(message.startsWith("STORAGE_CORRUPT") && message.contains("only copy"), message);
    assertFalse(Files.exists(pair.journal(node).resolve(SetAside.DIRECTORY_NAME)));
    flipValue(pair.journal(node).resolve("segments"), 100 ^ (1L << 40));
    pair.start(node);
    followUntil("every output", () -> received == offered);
  }

  @ParameterizedTest
  @ValueSource(strings = {".*", "/segments/.*", ".*\\.cq4", "/(snapshots|outputs).*", "/[A-Z]+"})
  void shouldWriteTheOnlyCopyAgainIfItIsDeleted(String deleted) throws IOException {
    int node = 1 - stopStandby();
    for (int round = 0; round < 100 && pair.firstSequence(node) == 1; round++) {
      offer(FEW);
      takeSnapshot(node);
    }
    offer(FEW);
    // A launch holds its files at once, but a new segment is held only a moment later.
    pair.stop(node);
    pair.start(node);
    offer(1);
    awaitRewritten(pair.journal(node), delete(pair.journal(node), deleted));
    await("the notice", () -> hasNotice(node, NoticeCode.FILES_DELETED));
    offer(FEW);
    assertNull(pair.failure(node));

    Path files = pair.journal(node);
    long held = pair.replica(node).held();
    assertTrue(JournalReader.open(files).lastSequence() >= held, "every record has a name at once");
    pair.stop(node);
    pair.start(node); // as the only member, it must prove its directory
    offer(1);
    pair.start(1 - node);
    await("a hot standby", pair::isWhole);
    assertFalse(Files.exists(files.resolve(SetAside.DIRECTORY_NAME)));
    pair.stop(1 - node);
    followUntil("every output", () -> received == offered);
  }

  @Test
  void shouldNoticeADeletedRegister() throws IOException {
    Path register =
        TestFiles.walk(directory).filter(file -> file.endsWith("register")).findAny().orElseThrow();
    Files.delete(register);
    await(
        "the trouble",
        () ->
            ProcessState.of(register.getParent())
                .get(0)
                .troubles()
                .contains("the notice FILES_MISSING is critical"));
  }

  @Test
  void shouldServeNewClientsAndARestartedNodeAfterSharedMemoryIsDeleted() throws IOException {
    for (int round = 0; round < 2; round++) {
      for (int node = 0; node < 2; node++) {
        Path files = pair.journal(node);
        Path driver = Path.of(pair.replica(node).driverDirectory());
        delete(driver, ".*");
        await("the counters", () -> Files.exists(driver.resolve("cnc.dat")));
        await(
            "the status",
            () ->
                ProcessFile.running(files).stream()
                    .anyMatch(
                        process -> process.notices().toString().contains("SHARED_MEMORY_DELETED")));
      }
      offer(FEW);
    }
    int standby = stopStandby();
    pair.start(standby);
    await("a hot standby", pair::isWhole);
    try (AsyncClient embedded = pair.replica(1 - standby).client()) {
      byte[] operation =
          ByteBuffer.allocate(2 * Long.BYTES)
              .order(ByteOrder.nativeOrder())
              .putLong(1)
              .putLong(MARK + ++offered)
              .array();
      embedded.submit(operation, Duration.ofMinutes(1)).join();
    }
    followUntil("every output", () -> received == offered);
  }

  private boolean hasNotice(int node, NoticeCode code) {
    return pair.replica(node).status().notices().stream().anyMatch(each -> each.code() == code);
  }

  /** Deletes the matching files and directories, as a cleaner would, and returns them. */
  private static List<Path> delete(Path root, String pattern) throws IOException {
    List<Path> matching =
        TestFiles.walk(root)
            .filter(path -> path.toString().substring(root.toString().length()).matches(pattern))
            .sorted(Comparator.reverseOrder())
            .toList();
    matching.forEach(path -> path.toFile().delete()); // the node may refill a directory meanwhile
    return matching;
  }

  private static void awaitRewritten(Path root, List<Path> deleted) {
    for (Path path : deleted) {
      String name = root.relativize(path).toString();
      if (!name.matches(".*(\\.tmp-|DIGESTS|PROOF|events|disk.probe|rehearsal).*")) {
        await(name, () -> Files.exists(path));
      }
    }
  }

  /** The repaired node must be able to serve every output by itself. */
  private void assertRepaired(int node, String keptPart) {
    await("a hot standby", pair::isWhole);
    await("the repair", () -> pair.hasEvent(node, "repairing"));
    await("the notice", () -> pair.hasEvent(node, "STORAGE_REPAIRED"));
    assertTrue(Files.isDirectory(pair.journal(node).resolve("given-up/1/" + keptPart)));
    pair.stop(1 - node);
    offer(FEW);
    followUntil("every output", () -> received == offered);
    assertNull(pair.failure(node));
  }

  private void relaunchAfterFailure(int node) {
    await("a stop for repair", () -> pair.failure(node) != null);
    assertInstanceOf(RepairNeededException.class, pair.failure(node));
    pair.stop(node);
    pair.start(node);
  }

  private int stopStandby() {
    int node = 1 - pair.primary();
    pair.stop(node);
    await("a view without the standby", () -> pair.view().members().size() == 1);
    return node;
  }

  private void takeSnapshot(int node) throws IOException {
    Path request = pair.journal(node).resolve("snapshots/REQUEST");
    Files.createFile(request);
    await("a snapshot", () -> !Files.exists(request));
  }

  private void offer(int count) {
    UnsafeBuffer operation = new UnsafeBuffer(new byte[2 * Long.BYTES]);
    operation.putLong(0, 1);
    try (HotpairClient client = pair.connect(new AnswerCounter())) {
      client.awaitOpen(60_000);
      for (int i = 0; i < count; i++) {
        operation.putLong(Long.BYTES, MARK + ++offered);
        await("room", client::poll, () -> client.offer(operation, 0, 2 * Long.BYTES) > 0);
      }
      await("every response", client::poll, () -> client.unanswered() == 0);
    }
    for (int node = 0; node < 2; node++) {
      Replica replica = pair.replica(node);
      if (replica != null) {
        await("node " + node + " to apply", () -> replica.applied() >= offered);
      }
    }
  }

  private void followUntil(String what, BooleanSupplier condition) {
    FollowerContext context =
        new FollowerContext()
            .streamName(PublishingService.STREAM)
            .settings(pair.settings(0))
            .listener(this::onOutput);
    try (StreamFollower follower = StreamFollower.follow(context)) {
      await(what, () -> follower.poll() >= 0 && condition.getAsBoolean());
    }
  }

  private void onOutput(Output output) {
    assertEquals(MARK + ++received, output.buffer().getLong(output.offset()));
  }

  /** Flips bit 40 in the last stored copy of a value. */
  private static void flipValue(Path log, long value) throws IOException {
    List<Path> files;
    files = TestFiles.walk(log).filter(file -> file.toString().endsWith(".cq4")).toList();
    for (Path file : files) {
      UnsafeBuffer start = new UnsafeBuffer(new byte[1 << 20]);
      try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "r")) {
        content.readFully(start.byteArray());
      }
      for (int at = start.capacity() - Long.BYTES; at >= 0; at--) {
        if (start.getLong(at) == MARK + value) {
          flip(file, at + 5);
          return;
        }
      }
    }
    throw new AssertionError("value " + value + " is not in " + files);
  }

  private static void flip(Path file, long position) throws IOException {
    try (RandomAccessFile content = new RandomAccessFile(file.toFile(), "rw")) {
      content.seek(position);
      int original = content.read();
      content.seek(position);
      content.write(original ^ 1);
    }
  }
}
