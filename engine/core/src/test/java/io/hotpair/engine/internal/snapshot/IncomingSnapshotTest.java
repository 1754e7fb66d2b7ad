package io.hotpair.engine.internal.snapshot;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.node.ports.SnapshotChunk;
import io.hotpair.engine.kernel.outputs.CopiedOutputs;
import io.hotpair.engine.kernel.outputs.OutputLog;
import io.hotpair.engine.kernel.outputs.OutputRecords;
import io.hotpair.journal.Journal;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.writer.SegmentUsage;
import io.hotpair.journal.writer.SegmentedJournal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node with the outputs 1 to 30 receives a snapshot that was taken after output 80. */
class IncomingSnapshotTest implements CatchUpFiles.Logs {
  private static final long OWN = 30;
  private static final long TARGET = 80;
  private static final long SEQUENCE = TARGET + PublishingNode.PREAMBLE;
  private static final long MIB = 1 << 20;

  @TempDir private Path directory;
  private final WatchedDisk disk = new WatchedDisk();
  private byte[] snapshot;
  private SegmentedJournal own;
  private SegmentedJournal lastOpened;
  private SnapshotStore store;
  private FileSnapshotTransfers transfers;

  @BeforeEach
  void open() throws IOException {
    try (PublishingNode primary = new PublishingNode(directory.resolve("primary"))) {
      snapshot = Files.readAllBytes(primary.snapshot(SEQUENCE));
    }
    own = open(directory.resolve("outputs"));
    PublishingNode.fill(own, OWN);
    store = new SnapshotStore(disk, directory);
    store.prepare();
    launch();
  }

  @Override
  public SegmentedJournal open(Path log) {
    lastOpened = PublishingNode.openLog(log);
    return lastOpened;
  }

  @Override
  public Journal own() {
    return own;
  }

  @AfterEach
  void close() {
    CloseHelper.closeAll(transfers, own);
  }

  private void launch() {
    transfers =
        new FileSnapshotTransfers(
            store,
            new CatchUpFiles(store, this, SnapshotEvents.NONE),
            PublishingNode.CLUSTER,
            PublishingNode.Publisher.NAME,
            last -> 0,
            Pacer.none(),
            SnapshotEvents.NONE);
    transfers.work();
  }

  private void receiveChunks() {
    int at = (int) transfers.partialLength();
    UnsafeBuffer rest = new UnsafeBuffer(snapshot, at, snapshot.length - at);
    transfers.onChunk(new SnapshotChunk(SEQUENCE, 1, snapshot.length, at, rest));
  }

  private void receiveSnapshot() {
    receiveChunks();
    transfers.work();
  }

  private void receiveOutputs(long firstOfPrimary) {
    CopiedOutputs copy = transfers.copiedOutputs();
    copy.onFirstAvailable(firstOfPrimary);
    for (long position = copy.position() + 1; position <= TARGET; position++) {
      OutputRecord output = OutputRecords.output(position, 1, 1);
      copy.onOutput(output.encode(), 0, output.recordLength());
    }
    assertTrue(copy.tryComplete());
  }

  private List<String> files() throws IOException {
    return disk.list(store.directory()).stream().map(it -> it.getFileName().toString()).toList();
  }

  @Test
  void shouldContinueTheOwnLogAndLeaveOnlyTheSnapshot() throws IOException {
    receiveSnapshot();
    assertTrue(transfers.isCopyingOutputs());
    assertEquals(OWN - 1, transfers.copiedOutputs().position());
    receiveOutputs(10);

    transfers.install();
    transfers.restore(() -> {});
    transfers.work();

    assertFalse(transfers.isCopyingOutputs());
    assertEquals(1, own.firstSequence());
    assertEquals(TARGET, own.lastSequence());
    assertEquals(TARGET - OWN, transfers.installedOutputs());
    assertEquals(List.of("s83-e1"), files());
    assertTrue(
        disk.deleted.stream().noneMatch(path -> path.toString().contains(".outputs-")),
        "a crash could leave half of the copies under the name that the next start installs");
  }

  @Test
  void shouldFinishAnInterruptedInstallationOnlyOnce() {
    receiveSnapshot();
    receiveOutputs(10);
    transfers.install();
    transfers.close();
    CatchUpFiles files = new CatchUpFiles(store, this, SnapshotEvents.NONE);
    SnapshotFile installed = store.verify(store.path(SEQUENCE, 1), Pacer.none());

    files.finishInstall(installed);
    assertEquals(TARGET, own.lastSequence());
    PublishingNode.fill(own, TARGET + 5);
    files.finishInstall(installed);

    assertEquals(TARGET + 5, own.lastSequence());
  }

  @ParameterizedTest
  @CsvSource({"900, 1, true", "800, 21, true", "300, 21, false"})
  void shouldDeleteOwnOutputsOnlyIfTheDiskIsNearlyFull(long freeMib, long first, boolean hasSpace) {
    receiveSnapshot();
    receiveOutputs(50);

    disk.freeBytes = freeMib * MIB;
    transfers.work();

    assertEquals(first, own.firstSequence());
    assertEquals(first > 1, transfers.outputBytesToFree() > 0);
    assertEquals(hasSpace, transfers.hasSpaceForOutputs());
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, true"})
  void shouldNeedRoomForASegmentAndAFractionOfTheCopies(int segments, boolean hasSpace) {
    receiveSnapshot();
    receiveOutputs(10);
    long segment = lastOpened.usage().stream().mapToLong(SegmentUsage::bytes).max().orElseThrow();

    disk.freeBytes = 320 * MIB + segments * segment;
    transfers.work();

    assertEquals(hasSpace, transfers.hasSpaceForOutputs());
  }

  @Test
  void shouldKnowOfAFullDiskBeforeItCopiesAnything() {
    disk.freeBytes = 300 * MIB;

    receiveSnapshot();

    assertFalse(transfers.hasSpaceForOutputs());
  }

  @Test
  void shouldSetTheCopiesAsideWithASnapshotOfAnotherHistory() {
    receiveSnapshot();
    receiveOutputs(50);

    transfers.discard(new EpochTable());
    transfers.work();

    Path kept = store.directory().resolve("given-up/1");
    assertEquals(SEQUENCE, store.verify(kept.resolve("s83-e1"), Pacer.none()).sequence());
    try (SegmentedJournal copies = open(kept.resolve("outputs"))) {
      assertEquals(50, copies.firstSequence());
      assertEquals(TARGET, copies.lastSequence());
    }
  }

  @Test
  void shouldFsyncTheSnapshotOfAnEarlierLaunchBeforeItSetsItAside() throws IOException {
    receiveChunks();
    transfers.close();
    launch();

    transfers.discard(new EpochTable());
    transfers.work();

    assertEquals(List.of("given-up"), files());
  }

  @Test
  void shouldDeleteTheFilesOfASnapshotThatTheJournalHasReached() throws IOException {
    receiveSnapshot();
    receiveOutputs(50);

    transfers.discard(OutputLog.historyUpTo(SEQUENCE, 1));
    transfers.work();

    assertEquals(List.of(), files());
  }

  @Test
  void shouldLetANewPrimaryConfirmTheSnapshotAndKeepTheCopies() {
    receiveSnapshot();
    receiveOutputs(10);

    transfers.reopen();
    transfers.work();

    assertNull(transfers.received());
    assertTrue(transfers.partialLength() < snapshot.length);
    receiveSnapshot();
    assertEquals(TARGET, transfers.copiedOutputs().position());
  }

  @Test
  void shouldSendASnapshotToAReplicaBeforeTheBaseline() throws IOException {
    Files.write(store.path(SEQUENCE, 1), snapshot);
    Files.writeString(store.directory().resolve("BASELINE"), "40 0\n");
    store.prepare();
    store.onStart(null);

    assertEquals(SEQUENCE, transfers.shortcut(39), "the journal lacks the baseline's skips");
    assertEquals(0, transfers.shortcut(40));
  }
}
