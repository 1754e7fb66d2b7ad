package io.hotpair.engine.internal.snapshot;

import static io.hotpair.engine.internal.snapshot.SnapshotFixture.take;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.flow.FlowKind;
import io.hotpair.engine.kernel.node.ports.SnapshotChunk;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileSnapshotTransfersTest {
  private static final int PIECE = 100;

  @TempDir Path directory;

  private SnapshotFixture primary;
  private FileSnapshotTransfers from;
  private SnapshotStore store;
  private final UnsafeBuffer chunk = new UnsafeBuffer(new byte[PIECE]);
  private final List<String> skipped = new ArrayList<>();

  @BeforeEach
  void takeSnapshots() {
    primary = new SnapshotFixture(directory.resolve("primary"), FlowKind.KEY_VALUES);
    primary.append(300);
    take(primary.snapshotter(), 100);
    take(primary.snapshotter(), 200);
    from = transfers(primary.store, service());
    store = new SnapshotStore(directory.resolve("follower"));
    store.prepare();
  }

  @AfterEach
  void close() {
    from.close();
    primary.close();
  }

  private String service() {
    return primary.services().get().name();
  }

  private FileSnapshotTransfers transfers(SnapshotStore of, String service) {
    SnapshotEvents events =
        new SnapshotEvents() {
          @Override
          public void onSkipped(Path path, String why) {
            skipped.add(path + ": " + why);
          }
        };
    // The service has no outputs, so no log is opened.
    CatchUpFiles files = new CatchUpFiles(of, null, events);
    FileSnapshotTransfers transfers =
        new FileSnapshotTransfers(of, files, "test", service, last -> 1000, Pacer.none(), events);
    transfers.work();
    return transfers;
  }

  private SnapshotTransfers.Served served(long least, long preferred) {
    assertNull(from.served(Long.MAX_VALUE, preferred));
    from.work();
    return from.served(least, preferred);
  }

  private void send(SnapshotTransfers.Served snapshot, FileSnapshotTransfers to, long end) {
    for (long at = to.partialLength(); at < end; at += PIECE) {
      int length = snapshot.read(at, chunk, (int) Math.min(PIECE, end - at));
      to.onChunk(
          new SnapshotChunk(
              snapshot.sequence(),
              snapshot.epoch(),
              snapshot.length(),
              at,
              new UnsafeBuffer(chunk, 0, length)));
    }
  }

  @ParameterizedTest
  @CsvSource({"1000, 64000, 1000", "1001, 64000, 0", "1000, 64001, 0", "0, 64000, 0"})
  void shouldSendASnapshotOnlyIfItSavesEnoughRecordsForItsLength(
      long shortcutRecords, int length, long sent) throws IOException {
    Files.write(store.path(1000, 1), new byte[length]);
    store.prepare();
    CatchUpFiles files = new CatchUpFiles(store, null, SnapshotEvents.NONE);
    try (var transfers =
        new FileSnapshotTransfers(
            store,
            files,
            "test",
            service(),
            last -> shortcutRecords,
            Pacer.none(),
            SnapshotEvents.NONE)) {
      assertEquals(sent, transfers.shortcut(0));
    }
  }

  @Test
  void shouldCloseADeletedSnapshotWhenItsLastTransferEnds() {
    SnapshotTransfers.Served snapshot = served(150, 0);
    primary.store.delete(primary.store.list().get(0));
    from.work();
    assertEquals(PIECE, snapshot.read(0, chunk, PIECE));
    snapshot.release();
    from.work();
    assertEquals(-1, snapshot.read(0, chunk, PIECE));
    assertNull(from.served(150, 0));
  }

  @ParameterizedTest
  @CsvSource({"150, 1, true", "250, 1, true", "250, 0, false"})
  void shouldSetASnapshotAsideUnlessTheNextOneIncludesIt(
      long nextSequence, long epochsLater, boolean isSetAside) {
    SnapshotTransfers.Served snapshot = served(150, 0);
    SnapshotChunk next =
        new SnapshotChunk(nextSequence, snapshot.epoch() + epochsLater, 5000, 0, chunk);
    try (FileSnapshotTransfers to = transfers(store, service())) {
      send(snapshot, to, snapshot.length());
      to.work();
      to.reopen();
      to.work();

      to.onChunk(next);
      to.work();
      to.onChunk(next);

      assertEquals(nextSequence, to.partialSequence());
    }
    Path kept = store.directory().resolve("given-up/1");
    Path name = store.path(snapshot.sequence(), snapshot.epoch()).getFileName();
    assertEquals(isSetAside, Files.exists(kept.resolve(name)));
  }

  @Test
  void shouldNotSendASnapshotAgainThatHasBecomeCorruptSinceItsVerification() throws IOException {
    SnapshotTransfers.Served newest = served(50, 0);
    Path file = primary.store.path(newest.sequence(), newest.epoch());
    byte[] bytes = Files.readAllBytes(file);
    bytes[bytes.length / 2] ^= 1;
    Files.write(file, bytes);
    try (FileSnapshotTransfers to = transfers(store, service())) {
      send(newest, to, newest.length());
      to.work();
      assertNull(to.received());
    }
    newest.release();

    assertEquals(100, served(50, 0).sequence());
  }

  @Test
  void shouldStoreAndServeACompletelyReceivedSnapshot() throws IOException {
    SnapshotTransfers.Served snapshot = served(150, 0);
    assertEquals(200, snapshot.sequence());
    try (FileSnapshotTransfers to = transfers(store, service())) {
      send(snapshot, to, snapshot.length());
      assertFalse(to.isAcceptingChunks());
      assertNull(to.received());
      to.work();
      assertEquals(200, to.received().header().sequence());
      assertEquals(List.of(), store.list(), "it counts only once it is installed");
      to.install();
      to.restore(() -> {});
      to.work();
      assertTrue(to.isAcceptingChunks());
    }
    assertArrayEquals(
        Files.readAllBytes(primary.store.list().get(0).path()),
        Files.readAllBytes(store.list().get(0).path()));
  }

  @Test
  void shouldResumeATransferAfterARestartEvenIfANewerSnapshotExists() {
    SnapshotTransfers.Served snapshot = served(50, 100);
    assertEquals(100, snapshot.sequence());
    try (FileSnapshotTransfers to = transfers(store, service())) {
      send(snapshot, to, 250);
    }
    store.prepare();
    try (FileSnapshotTransfers to = transfers(store, service())) {
      assertEquals(100, to.partialSequence());
      assertEquals(250, to.partialLength());
      send(served(50, to.partialSequence()), to, snapshot.length());
      to.work();
      assertEquals(100, to.received().header().sequence());
    }
  }

  @Test
  void shouldKeepServingTheSnapshotThatHasReplacedAPartialFile() {
    served(50, 0).release();
    SnapshotTransfers.Served replacement = from.served(50, 100);
    assertEquals(200, replacement.sequence());
    replacement.release();
    from.work();

    assertEquals(200, from.served(50, 200).sequence());
  }

  @Test
  void shouldFetchOnlyTheEndOfACompleteSnapshotAfterARestart() {
    SnapshotTransfers.Served snapshot = served(50, 0);
    try (FileSnapshotTransfers to = transfers(store, service())) {
      send(snapshot, to, snapshot.length());
    }
    try (FileSnapshotTransfers to = transfers(store, service())) {
      assertNull(to.received());
      assertEquals(snapshot.length() - 64, to.partialLength());
      send(snapshot, to, snapshot.length());
      to.work();
      assertNotNull(to.received());
    }
  }

  @Test
  void shouldRestartTheTransferIfTheSnapshotIsCorrupt() throws IOException {
    SnapshotTransfers.Served snapshot = served(50, 0);
    try (FileSnapshotTransfers to = transfers(store, service())) {
      send(snapshot, to, 250);
    }
    Path part;
    part = TestFiles.list(store.directory()).findFirst().orElseThrow();
    byte[] bytes = Files.readAllBytes(part);
    bytes[123] ^= 1;
    Files.write(part, bytes);
    try (FileSnapshotTransfers to = transfers(store, service())) {
      send(snapshot, to, snapshot.length());
      to.work();
      assertNull(to.received());
      assertEquals(1, skipped.size());
      assertTrue(to.isAcceptingChunks());
      assertEquals(0, to.partialLength());
      send(snapshot, to, snapshot.length());
      to.work();
      assertEquals(200, to.received().header().sequence());
    }
  }

  @Test
  void shouldNotInstallASnapshotThatCannotBeStored() throws IOException {
    SnapshotTransfers.Served snapshot = served(50, 0);
    Path inTheWay = store.path(snapshot.sequence(), snapshot.epoch());
    try (FileSnapshotTransfers to = transfers(store, service())) {
      send(snapshot, to, snapshot.length());
      Files.createDirectory(inTheWay);
      to.work();
      String message = assertThrows(SnapshotException.class, to::install).getMessage();
      assertTrue(message.contains(inTheWay.toString()), message);
    }
  }

  @Test
  void shouldKeepTheLastThreeSnapshotsThatWereNeverInstalled() throws IOException {
    SnapshotTransfers.Served snapshot = served(50, 0);
    try (FileSnapshotTransfers to = transfers(store, service())) {
      for (int i = 0; i < 4; i++) {
        send(snapshot, to, snapshot.length());
        to.work();
        to.discard(new EpochTable());
        to.work();
      }
    }

    Path kept = store.directory().resolve("given-up");
    assertEquals(List.of(kept), DurableFiles.list(store.directory()));
    assertEquals(Stream.of("2", "3", "4").map(kept::resolve).toList(), DurableFiles.list(kept));
    assertEquals(200, SnapshotFile.verify(kept.resolve("4/s200-e1"), Pacer.none()).sequence());
  }

  @Test
  void shouldStartAgainIfANewPrimaryHasAnotherFileOfTheSameSequence() {
    SnapshotTransfers.Served snapshot = served(50, 0);
    try (FileSnapshotTransfers to = transfers(store, service())) {
      send(snapshot, to, 200);
      to.onChunk(new SnapshotChunk(200, 2, snapshot.length(), 200, chunk));
      assertEquals(0, to.partialLength());
    }
  }

  @Test
  void shouldIgnoreNonContiguousChunks() {
    SnapshotTransfers.Served snapshot = served(50, 0);
    try (FileSnapshotTransfers to = transfers(store, service())) {
      to.onChunk(
          new SnapshotChunk(200, 1, snapshot.length(), 100, new UnsafeBuffer(chunk, 0, PIECE)));
      assertEquals(0, to.partialLength());
      send(snapshot, to, 200);
      to.onChunk(
          new SnapshotChunk(200, 1, snapshot.length(), 100, new UnsafeBuffer(chunk, 0, PIECE)));
      to.onChunk(
          new SnapshotChunk(200, 1, snapshot.length(), 300, new UnsafeBuffer(chunk, 0, PIECE)));
      to.onChunk(
          new SnapshotChunk(100, 1, snapshot.length(), 200, new UnsafeBuffer(chunk, 0, PIECE)));
      assertEquals(200, to.partialLength());
      send(snapshot, to, snapshot.length());
      to.work();
      assertNotNull(to.received());
    }
  }

  @Test
  void shouldNeverServeADamagedSnapshot() throws IOException {
    Path newest = primary.store.list().get(0).path();
    byte[] bytes = Files.readAllBytes(newest);
    bytes[bytes.length / 2] ^= 4;
    Files.write(newest, bytes);
    assertNull(served(150, 0));
    assertEquals(100, served(50, 0).sequence());
    assertTrue(skipped.get(0).contains(newest.toString()), skipped.toString());
  }

  @Test
  void shouldStopWhenThePrimaryRunsAnotherService() {
    SnapshotTransfers.Served snapshot = served(50, 0);
    try (FileSnapshotTransfers to = transfers(store, "another")) {
      send(snapshot, to, snapshot.length());
      String message = assertThrows(IllegalStateException.class, to::work).getMessage();
      assertTrue(message.contains("'another'"), message);
    }
  }
}
