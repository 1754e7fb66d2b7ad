package io.hotpair.engine.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.manifest.BackupSelection;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Crashes and failures at every change on the disk, flipped bits, and partial copies. */
@Tag("slow")
@Tag("mutation")
class BackupFaultsTest extends BackupFixture {
  private static final String DISK_FULL = "No space left on device";

  private Set<String> filesOfFirstRun;

  @BeforeEach
  void backUpOnce() throws IOException {
    node.runTo(10).snapshot().backUp(backup);
    filesOfFirstRun = contents(backup).keySet();
    node.runTo(25).snapshot().runTo(30);
  }

  @Test
  void aCrashOfTheBackupShouldLeaveTheEarlierOneOrTheNewOne() throws IOException {
    List<Path> crashes = new ArrayList<>();
    BackupContext context = node.backupContext(backup).keep(Duration.ZERO);
    context.diskHook = path -> crashes.add(copyOf(backup));
    for (int run = 0; run < 4; run++) { // the last run deletes the dropped history
      FakeNode.run(context);
      context.positions =
          node.currentAfter(ManifestRetention.COPY_TIME.multipliedBy(2L * (run + 1)));
    }
    assertFalse(contents(backup).containsKey("snapshots/s10-e1"));

    Set<Long> ends = new TreeSet<>();
    for (Path crashed : crashes) {
      long end = Backup.restorable(crashed).get(0).last();
      ends.add(end);
      node.assertReplaysTo(end, crashed);
      node.backUp(crashed);
      node.assertReplaysTo(30, crashed);
    }
    assertEquals(Set.of(10L, 30L), ends);
  }

  @Test
  void aCrashOfTheFirstBackupShouldNeverLookComplete() {
    Path target = newDirectory();
    List<Path> crashes = new ArrayList<>();
    BackupContext context = node.backupContext(target);
    context.diskHook = path -> crashes.add(copyOf(target));
    FakeNode.run(context);

    assertFalse(crashes.isEmpty());
    for (Path crashed : crashes) {
      assertRefused("no complete backup", () -> assertRestores(0, from(crashed)));
      assertEquals(30, node.backUp(crashed).lastSequence());
    }
  }

  @Test
  void aFullDiskShouldLeaveTheEarlierBackupAsItWas() throws IOException {
    Map<String, ByteBuffer> before = contents(backup);
    AtomicInteger changes = new AtomicInteger();
    BackupContext counting = node.backupContext(copyOf(backup));
    counting.diskHook = path -> changes.incrementAndGet();
    FakeNode.run(counting);

    assertTrue(changes.get() > 10);
    for (int failing = 1; failing <= changes.get(); failing++) {
      BackupContext context = node.backupContext(backup);
      context.diskHook = failingAt(failing);
      assertRefused(DISK_FULL, () -> FakeNode.run(context));
      assertEquals(before, contents(backup));
    }
  }

  private static DiskHook failingAt(int change) {
    AtomicInteger left = new AtomicInteger(change);
    return path -> {
      if (left.decrementAndGet() == 0) {
        throw new IOException(DISK_FULL);
      }
    };
  }

  @Test
  void aNodeShouldNeverStartFromAnInterruptedRestore() {
    Path target = newDirectory();
    List<Path> crashes = new ArrayList<>();
    RestoreContext context = from(backup).node(in(target));
    context.diskHook =
        path -> {
          if (Files.exists(target)) {
            crashes.add(copyWithoutRecords(target));
          }
        };
    Restore.run(context);

    assertTrue(crashes.size() > 10);
    crashes.forEach(BackupFaultsTest::assertNodeRefuses);
    Path last = crashes.get(crashes.size() - 1);
    Restore.run(from(backup).node(in(last)));
    node.assertReplaysTo(10, last);
  }

  /** The queue files are sparse, and a copy would fill them. */
  private Path copyWithoutRecords(Path directory) throws IOException {
    Path copy = newDirectory();
    for (Path file :
        TestFiles.walk(directory).filter(it -> !it.toString().endsWith(".cq4")).toList()) {
      Files.copy(file, copy.resolve(directory.relativize(file).toString()));
    }
    return copy;
  }

  @Test
  void aRestoreOnAFullDiskShouldBeRepeatable() {
    Path target = newDirectory();
    for (int failing : new int[] {3, 7, 10}) {
      RestoreContext context = from(backup).node(in(target));
      context.diskHook = failingAt(failing);
      assertRefused(DISK_FULL, () -> Restore.run(context));
      assertNodeRefuses(target);
    }

    Restore.run(from(backup).node(in(target)));

    node.assertReplaysTo(10, target);
  }

  private static void assertNodeRefuses(Path directory) {
    ChronicleJournal.Context context =
        new ChronicleJournal.Context().directory(directory).clusterName("any").nodeId(0);
    JournalException e = assertThrows(JournalException.class, () -> ChronicleJournal.open(context));
    assertTrue(e.getMessage().contains("has not finished"), e.getMessage());
  }

  @Test
  void aFlippedBitShouldNameItsFileAndSpareTheEarlierBackup() throws IOException {
    List<String> added = backUpAgain();

    assertEquals(4, added.size(), added.toString());
    for (String name : added) {
      Path file = backup.resolve(name);
      byte[] intact = Files.readAllBytes(file);
      for (int at : new int[] {4, intact.length / 2, intact.length - 1}) {
        byte[] flipped = intact.clone();
        flipped[at] ^= 1;
        Files.write(file, flipped);
        assertRefused(file + " is corrupt", () -> assertRestores(0, from(backup)));
      }
      assertRestores(9, from(backup).toSequence(9));
      Files.write(file, intact);
    }
  }

  @Test
  void aPartialCopyShouldNeverLookComplete() throws IOException {
    for (String name : backUpAgain()) {
      Path copy = copyOf(backup);
      Files.write(copy.resolve(name), Arrays.copyOf(Files.readAllBytes(copy.resolve(name)), 20));
      assertRefused(name, () -> assertRestores(0, from(copy)));
      Files.delete(copy.resolve(name));
      assertEquals(ranges(1, 10), Backup.restorable(copy));
      assertRestoresWithWarning(10, copy);
      if (!name.startsWith("manifests")) {
        assertRefused("damaged backup", () -> node.backUp(copy));
      }
      if (name.startsWith("journal")) {
        assertRefused(name + " is missing", () -> assertRestores(0, from(copy).toSequence(20)));
      }
    }
    assertEquals(Optional.empty(), BackupSelection.warningFor(backup));
  }

  @Test
  void aCopyThatTakesAnHourShouldBeRestorable() throws IOException {
    Path copy = copyOf(backup);
    for (String directory : List.of("manifests", "outputs", "snapshots")) {
      DurableFiles.deleteTree(copy.resolve(directory));
    }

    // The copy has only reached the journal. These runs drop all of the history that it has.
    for (int minutes = 1; minutes < 60; minutes += 8) {
      node.runTo(node.applied() + 1).snapshot().runTo(node.applied() + 1);
      BackupContext context = node.backupContext(backup).keep(Duration.ZERO);
      context.positions = node.currentAfter(Duration.ofMinutes(minutes));
      FakeNode.run(context);
    }
    for (String name : contents(backup).keySet()) {
      if (!name.startsWith("journal") && Files.notExists(copy.resolve(name))) {
        Files.createDirectories(copy.resolve(name).getParent());
        Files.copy(backup.resolve(name), copy.resolve(name));
      }
    }

    assertRestoresWithWarning(10, copy);
  }

  private void assertRestoresWithWarning(long sequence, Path copy) {
    Path directory = newDirectory();
    String warnings = Restore.run(from(copy).node(in(directory))).warnings().toString();
    assertTrue(warnings.contains(copy + ", up to sequence " + sequence + " ("), warnings);
    node.assertReplaysTo(sequence, directory);
    node.assertReplaysTo(sequence, copy);
  }

  /** Returns the files that the second run has added. */
  private List<String> backUpAgain() throws IOException {
    node.backUp(backup);
    return contents(backup).keySet().stream().filter(it -> !filesOfFirstRun.contains(it)).toList();
  }
}
