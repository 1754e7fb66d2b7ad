package io.hotpair.engine.backup;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.internal.snapshot.Pacer;
import io.hotpair.engine.internal.snapshot.SnapshotStore;
import io.hotpair.engine.internal.status.LastBackup;
import io.hotpair.engine.internal.status.NodePosition;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.manifest.BackupSelection;
import io.hotpair.journal.scan.JournalScan;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
@Tag("mutation")
class BackupTest extends BackupFixture {
  @Test
  void shouldCopyOnlyCommittedRecordsAndTheirOutputs() {
    node.runTo(30).snapshot().runTo(40).snapshot().appendUncommitted();
    BackupContext context = node.backupContext(backup);
    context.positions =
        path ->
            Optional.of(
                new NodePosition(
                    35,
                    node.outputs.lastSequence(),
                    FakeNode.timeOf(35),
                    NodePosition.UNKNOWN,
                    NodePosition.UNKNOWN));

    assertEquals(ranges(1, 35), FakeNode.run(context).restorable());

    node.assertReplaysTo(35, backup);
    RestoredCluster restored = assertRestores(35, from(backup));
    assertEquals(30, restored.snapshotSequence());
    assertEquals(32, restored.outputs());
  }

  @Test
  void shouldAddOnlyWhatIsNewAndChangeNoFile() throws IOException {
    node.runTo(30).snapshot().backUp(backup);
    Map<String, ByteBuffer> before = contents(backup);

    BackupResult second = node.newEpoch().runTo(45).backUp(backup);

    assertEquals(15, second.addedRecords());
    assertTrue(contents(backup).entrySet().containsAll(before.entrySet()));
    assertEquals(0, node.backUp(backup).addedBytes());
    assertRestores(45, from(backup));
    LastBackup last = LastBackup.read(node.directory).orElseThrow();
    assertEquals(new LastBackup(FakeNode.timeOf(45), 45, backup.toString()), last);
  }

  @Test
  void shouldFailOnceAndReportWhatPruningHasTaken() {
    node.runTo(10).backUp(backup);
    node.runTo(65).snapshotAndPrune().runTo(70);
    node.outputs.force();
    node.outputs.prune(40);

    BackupResult result = node.backUpWithGap(backup);

    assertEquals(ranges(11, 60), result.missedRecords());
    assertEquals(ranges(8, 40), result.missedOutputs());
    assertEquals(ranges(1, 10, 65, 70), result.restorable());
    assertEquals(List.of(), node.runTo(71).backUp(backup).missedRecords());
    assertRestores(10, from(backup).toSequence(10));
    assertRestores(66, from(backup).toTime(FakeNode.timeOf(66)));
    assertRefused(
        "does not cover sequence 62", () -> assertRestores(0, from(backup).toSequence(62)));
    Instant inGap = FakeNode.timeOf(10).plusMillis(1);
    assertRefused("does not cover " + inGap, () -> assertRestores(0, from(backup).toTime(inGap)));
    try (JournalScan scan = JournalScan.open(backup, 10)) {
      assertTrue(scan.next());
      assertThrows(JournalException.class, scan::next);
    }
  }

  private BackupContext failingAfterAGap(List<String> warnings) {
    node.runTo(10).backUp(backup);
    node.runTo(65).snapshotAndPrune().runTo(105);
    BackupContext context = warningInto(warnings);
    context.diskHook =
        path -> {
          if (node.applied() == 105) {
            node.runTo(150).snapshotAndPrune();
          } else if (Backup.restorable(backup).size() > 1) {
            throw new IOException("No space left on device");
          }
        };
    return context;
  }

  @Test
  void shouldReportAGapEvenIfTheRunFailsAfterCommittingIt() {
    List<String> warnings = new ArrayList<>();
    BackupContext context = failingAfterAGap(warnings);

    assertRefused("No space left", () -> FakeNode.run(context));

    assertEquals(1, warnings.size(), warnings.toString());
    assertTrue(warnings.get(0).contains("pruned records 11 to 60"), warnings.get(0));
  }

  @Test
  void shouldKeepTheJournalCurrentIfTheNewestSnapshotIsCorrupt() throws IOException {
    node.runTo(20).snapshot().runTo(30).snapshot().runTo(35);
    corruptSnapshot(30);
    List<String> warnings = new ArrayList<>();

    try (Backup running = Backup.open(warningInto(warnings))) {
      running.run();
      assertEquals(20, assertRestores(35, from(backup)).snapshotSequence());
      node.runTo(40);
      assertEquals(ranges(1, 40), running.run().get(0).restorable());
    }

    assertEquals(1, warnings.size(), warnings.toString());
    assertTrue(warnings.get(0).contains("s30-e1 is corrupt"), warnings.get(0));
  }

  @Test
  void shouldBeginAtAnotherSnapshotIfTheOldestIsCorrupt() throws IOException {
    node.runTo(65).snapshotAndPrune().runTo(70).snapshot().runTo(75).snapshot();
    corruptSnapshot(65);

    assertEquals(ranges(70, 75), node.backUp(backup).restorable());

    assertRestores(72, from(backup).toSequence(72));
  }

  private void corruptSnapshot(long sequence) throws IOException {
    for (SnapshotStore.Entry entry : new SnapshotStore(node.directory).list()) {
      if (entry.sequence() == sequence) {
        byte[] content = Files.readAllBytes(entry.path());
        content[content.length / 2] ^= 1;
        Files.write(entry.path(), content);
      }
    }
  }

  private BackupContext warningInto(List<String> warnings) {
    return node.backupContext(backup)
        .listener(
            new BackupListener() {
              @Override
              public void onWarning(BackupException problem) {
                warnings.add(problem.getMessage());
              }
            });
  }

  @Test
  void shouldFillAGapFromTheArchive() {
    node.close();
    node =
        new FakeNode(
            in(newDirectory()).with(Setting.RETENTION_ARCHIVE_DIR, newDirectory()), CLUSTER_ID);
    node.runTo(10).backUp(backup);

    BackupResult result = node.runTo(65).snapshotAndPrune().backUp(backup);

    assertEquals(ranges(1, 65), result.restorable());
    assertRestores(50, from(backup).toSequence(50));
  }

  @ParameterizedTest
  @ValueSource(strings = {"segments", "outputs/segments"})
  void shouldNotTakeSegmentsThatTheNodeWritesAgainForPruned(String log) throws IOException {
    node.runTo(10).backUp(backup);
    node.runTo(65).snapshot().runTo(70);
    for (Path segment : DurableFiles.list(node.directory.resolve(log)).subList(0, 2)) {
      DurableFiles.deleteTree(segment);
    }
    List<String> warnings = new ArrayList<>();
    BackupContext context = warningInto(warnings);
    context.diskHook =
        path -> {
          if (log.equals("segments")) {
            node.journal.rewriteDeleted();
          } else if (path.toString().contains("outputs")) {
            node.outputs.rewriteDeleted();
          }
        };

    BackupResult result = FakeNode.run(context);

    assertEquals(List.of(), warnings);
    assertEquals(ranges(1, 70), result.restorable());
    assertEquals(List.of(), result.missedOutputs());
  }

  /** The node checks old segments only every few seconds, and may be stalled. */
  @ParameterizedTest
  @CsvSource({
    "segments, true",
    "outputs/segments, true",
    "segments, false",
    "outputs/segments, false"
  })
  void shouldWaitForSegmentsThatTheNodeHasNotMissedYet(String log, boolean isContinued)
      throws IOException {
    if (isContinued) {
      node.runTo(10).backUp(backup);
    }
    node.runTo(65).snapshot().runTo(70);
    for (Path segment : DurableFiles.list(node.directory.resolve(log)).subList(0, 2)) {
      DurableFiles.deleteTree(segment);
    }
    List<String> warnings = new ArrayList<>();
    BackupContext context = warningInto(warnings);
    AtomicInteger readings = new AtomicInteger();
    context.positions =
        path -> {
          if (readings.incrementAndGet() == 4) {
            assertDoesNotThrow(
                () -> node.journal.rewriteDeleted() || node.outputs.rewriteDeleted());
          }
          return node.currentAfter(Duration.ZERO).apply(path);
        };

    BackupResult result = FakeNode.run(context);

    assertEquals(List.of(), warnings);
    assertEquals(ranges(1, 70), result.restorable());
    assertEquals(1, BackupSelection.of(backup).manifest().outputs().get(0).first());
  }

  @Test
  void shouldSurvivePruningDuringTheRun() {
    node.runTo(45).snapshot();
    BackupContext context = node.backupContext(backup);
    context.diskHook =
        path -> {
          if (node.applied() == 45) {
            node.runTo(90).snapshotAndPrune();
          }
        };

    assertRefused("has a new gap", () -> FakeNode.run(context));

    assertEquals(ranges(1, 20, 90, 90), Backup.restorable(backup));
    assertRestores(90, from(backup));
    assertRestores(20, from(backup).toSequence(20));
  }

  @Test
  void shouldSkipOnlyWhatIsPrunedDuringTheRun() {
    node.runTo(45).snapshot().runTo(105).snapshot();
    BackupContext context = node.backupContext(backup);
    context.diskHook = path -> node.journal.prune(40);

    assertRefused("has a new gap", () -> FakeNode.run(context));

    assertEquals(ranges(1, 20, 45, 105), Backup.restorable(backup));
  }

  @Test
  void shouldDropOnlyHistoryThatIsOlderThanTheAge() throws IOException {
    for (int sequence = 20; sequence <= 80; sequence += 20) {
      node.runTo(sequence).snapshot().backUp(backup);
    }

    BackupResult result = FakeNode.run(node.backupContext(backup).keep(Duration.ofSeconds(30)));

    assertEquals(ranges(40, 80), result.restorable());
    assertTrue(contents(backup).containsKey("snapshots/s20-e1"), "a copy may still need it");
    for (int hours = 1; hours <= 3; hours++) {
      BackupContext later = node.backupContext(backup);
      later.positions = node.currentAfter(Duration.ofHours(hours));
      FakeNode.run(later);
    }
    assertFalse(contents(backup).containsKey("snapshots/s20-e1"));
    assertEquals(47, assertRestores(50, from(backup).toSequence(50)).outputs());
  }

  @Test
  void shouldBoundTheNumberOfFilesWhileAReaderIsOpen() throws IOException {
    node.runTo(5).backUp(backup);
    node.runTo(6).backUp(backup);
    try (JournalScan reader = JournalScan.open(backup)) {
      assertTrue(reader.next());
      while (node.applied() < SegmentMerger.MIN_SEGMENTS + 10) {
        node.runTo(node.applied() + 1).backUp(backup);
      }
      for (long sequence = 2; sequence <= 6; sequence++) {
        assertTrue(reader.next());
        assertEquals(sequence, reader.sequence());
      }
    }

    assertTrue(contents(backup).size() < 28, contents(backup).keySet().toString());
    assertRestores(node.applied(), from(backup));
  }

  @Test
  void shouldRefuseATargetThatIsNotThisClusters() throws IOException {
    node.runTo(10).newEpoch().runTo(20).backUp(backup);
    Map<String, ByteBuffer> before = contents(backup);

    try (FakeNode other = new FakeNode(newDirectory(), 43)) {
      assertRefused("another cluster", () -> other.runTo(30).backUp(backup));
    }
    try (FakeNode diverged = new FakeNode(newDirectory(), CLUSTER_ID)) {
      assertRefused("has applied only 8", () -> diverged.runTo(8).backUp(backup));
      assertRefused("that the cluster has lost", () -> diverged.runTo(30).backUp(backup));
    }
    assertRefused("neither empty nor a backup", () -> node.backUp(node.directory));
    assertEquals(before, contents(backup));
  }

  @Test
  void shouldNeverDeleteOtherFiles() throws IOException {
    Path other = newDirectory();
    Files.writeString(Files.createDirectories(other.resolve("manifests")).resolve("a.yaml"), "a");
    assertRefused("neither empty nor a backup", () -> node.backUp(other));
    assertEquals(List.of("manifests/a.yaml"), List.copyOf(contents(other).keySet()));

    node.runTo(10).backUp(backup);
    Path notes = Files.writeString(backup.resolve("journal/notes.txt"), "mine");
    node.runTo(20).backUp(backup);
    assertTrue(Files.exists(notes));
  }

  @Test
  void shouldStillCoverATimeAfterARunBesideANodeThatIsNotCurrent() {
    BackupContext context = node.runTo(10).backupContext(backup);
    context.positions = node.currentAfter(Duration.ofSeconds(90));
    FakeNode.run(context);

    context.positions =
        path ->
            Optional.of(new NodePosition(10, 0, null, NodePosition.UNKNOWN, NodePosition.UNKNOWN));
    assertRefused("is cut off", () -> FakeNode.run(context));

    assertRestores(10, from(backup).toTime(FakeNode.timeOf(100)));
  }

  @Test
  void shouldKeepTheOutputsIfARunEndsBeforeItReadsThem() {
    node.runTo(10).snapshot().backUp(backup);
    node.runTo(65).snapshotAndPrune();
    SnapshotStore store = new SnapshotStore(node.directory);
    store.list().forEach(store::delete);

    BackupContext context = node.backupContext(backup).keep(Duration.ZERO);
    assertRefused("has no snapshot", () -> FakeNode.run(context));

    assertEquals(7, assertRestores(10, from(backup)).outputs());
  }

  @Test
  void shouldRefuseASecondBackupAtTheSameTime() {
    try (Backup first = Backup.open(node.backupContext(backup))) {
      assertRefused("Another backup is writing", () -> node.backUp(backup));
      assertEquals(3, first.run().get(0).lastSequence());
    }
  }

  @Test
  void shouldDiscardARunDuringWhichTheNodeRestarted() {
    BackupContext context = node.runTo(10).backupContext(backup);
    context.diskHook = path -> Files.writeString(node.directory.resolve("INCARNATION"), "2\n");

    assertRefused("was restarted", () -> FakeNode.run(context));
    assertRefused("no complete backup", () -> Backup.restorable(backup));
  }

  @Test
  void shouldFollowAcrossATimeWithoutTheNode() throws InterruptedException {
    List<String> events = new ArrayList<>();
    AtomicReference<Backup> running = new AtomicReference<>();
    BackupContext context = node.backupContext(backup);
    context.positions =
        path ->
            events.size() == 1 ? Optional.empty() : node.currentAfter(Duration.ZERO).apply(path);
    context.listener(
        new BackupListener() {
          @Override
          public void onCompleted(BackupResult result) {
            events.add("up to " + result.lastSequence());
            node.runTo(20);
            if (events.size() == 3) {
              running.get().stop();
            }
          }

          @Override
          public void onWarning(BackupException problem) {
            events.add(problem.getMessage().substring(0, 7));
          }
        });

    try (Backup following = Backup.open(context)) {
      running.set(following);
      following.follow(Duration.ofNanos(1));
    }

    assertEquals(List.of("up to 3", "No node", "up to 20"), events);
  }

  @Test
  void shouldStopFollowingAtAGapEvenIfItsRunWouldBeRetried() {
    List<String> warnings = new ArrayList<>();
    BackupContext context = failingAfterAGap(warnings);

    try (Backup following = Backup.open(context)) {
      BackupException e =
          assertThrows(BackupException.class, () -> following.follow(Duration.ofNanos(1)));
      assertTrue(e.getMessage().contains("has a new gap"), e::getMessage);
    }
  }

  @Test
  void shouldNotExceedItsRate() {
    Throttle throttle = new Throttle("", 10 << 20, Pacer.none(), () -> false, progress -> {});
    long startNs = System.nanoTime();

    for (int i = 0; i < 1024; i++) {
      throttle.onBytes(1024, "journal", 0);
    }

    assertTrue(System.nanoTime() - startNs >= TimeUnit.MILLISECONDS.toNanos(80));
  }

  @Test
  void shouldCopyFromANodeThatIsCutOffButNeitherSucceedNorExpireHistory() {
    node.runTo(10).backUp(backup);
    BackupContext context = node.runTo(20).snapshot().backupContext(backup).keep(Duration.ZERO);
    context.positions =
        path ->
            Optional.of(new NodePosition(20, 0, null, NodePosition.UNKNOWN, NodePosition.UNKNOWN));

    assertRefused("valid up to sequence 20", () -> FakeNode.run(context));

    assertEquals(ranges(1, 20), Backup.restorable(backup));
    assertEquals(FakeNode.timeOf(10), LastBackup.read(node.directory).orElseThrow().time());
  }

  @ParameterizedTest
  @CsvSource({"40, 0, 1", "0, 40, 1", "40, 40, 20"})
  void shouldExpireHistoryOnlyIfTheClusterAndTheHostAgree(
      int clusterDays, int hostDays, long firstRestorable) {
    node.runTo(10).snapshot().backUp(backup);
    BackupContext context =
        node.runTo(20).snapshot().backupContext(backup).keep(Duration.ofDays(30));
    context.positions = node.currentAfter(Duration.ofDays(clusterDays));
    context.clock =
        Clock.fixed(FakeNode.timeOf(20).plus(Duration.ofDays(hostDays)), ZoneOffset.UTC);

    assertEquals(ranges(firstRestorable, 20), FakeNode.run(context).restorable());
  }

  @Test
  void shouldCopyNoOutputThatTheNodeDoesNotCount() {
    // A fixed build has applied record 10 without the output that the earlier build left in the
    // log.
    BackupContext context = node.runTo(10).backupContext(backup);
    context.positions =
        path ->
            Optional.of(
                new NodePosition(
                    10, 6, FakeNode.timeOf(10), NodePosition.UNKNOWN, NodePosition.UNKNOWN));

    FakeNode.run(context);

    assertEquals(7, node.outputs.lastSequence());
    assertEquals(6, Restore.run(from(backup).node(in(newDirectory()))).clusters().get(0).outputs());
  }

  @Test
  void shouldCorrectATimeThatAWrongClockHasLeft() {
    BackupContext context = node.runTo(10).backupContext(backup);
    context.positions = node.currentAfter(Duration.ofDays(40));
    FakeNode.run(context);

    node.runTo(20).backUp(backup);

    assertEquals(FakeNode.timeOf(20), LastBackup.read(node.directory).orElseThrow().time());
    assertRefused(
        "does not cover", () -> assertRestores(0, from(backup).toTime(FakeNode.timeOf(21))));
  }
}
