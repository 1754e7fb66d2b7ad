package io.hotpair.journal.directory;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.JournalFixture;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.testing.TestFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SetAsideTest {
  @TempDir private Path directory;

  private final JournalFixture records = new JournalFixture();

  private ChronicleJournal open() {
    return JournalFixture.open(directory);
  }

  private Path giveUp() throws IOException {
    Files.createDirectories(directory.resolve("snapshots"));
    Files.writeString(directory.resolve("snapshots").resolve("s1-e1"), "state");
    return SetAside.order(directory, List.of("snapshots", "missing"));
  }

  @Test
  void shouldKeepTheJournalAndWhatGoesWithItElsewhere() throws IOException {
    long incarnation;
    Path kept;
    try (ChronicleJournal journal = open()) {
      records.append(journal, 1, 8, 10);
      incarnation = journal.incarnation();
      kept = giveUp();
      assertFalse(Files.exists(kept), "not while it is open");
    }
    try (ChronicleJournal journal = open()) {
      assertEquals(0, journal.lastSequence());
      assertTrue(journal.incarnation() > incarnation);
      records.append(journal, 2, 8, 3);
    }
    assertEquals(10, JournalReader.open(kept).lastSequence());
    assertEquals("state", Files.readString(kept.resolve("snapshots").resolve("s1-e1")));
    assertFalse(Files.exists(directory.resolve("snapshots")));
    try (ChronicleJournal journal = open()) {
      assertEquals(3, journal.lastSequence());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"unused", "segments", "snapshots", SetAside.DIRECTORY_NAME})
  void shouldMakeACopyThatATruncationDoesNotChange(String separate, @TempDir Path disk)
      throws IOException {
    Files.createSymbolicLink(directory.resolve(separate), disk);
    try (ChronicleJournal journal = open()) {
      records.append(journal, 1, 8, 10);
    }
    Path snapshot = Files.createDirectories(directory.resolve("snapshots")).resolve("s1-e1");
    Files.writeString(snapshot, "state");
    Path kept = SetAside.orderCopy(directory, List.of("snapshots", "missing"));
    byte[] order = Files.readAllBytes(directory.resolve(SetAside.ORDER_NAME));
    SetAside.carryOut(directory);
    Files.write(directory.resolve(SetAside.ORDER_NAME), order); // as after a crash at the last step

    try (ChronicleJournal journal = open()) {
      assertEquals(10, journal.lastSequence());
      journal.cut(4);
      records.append(journal, 2, 8, 3);
      journal.force();
    }

    assertEquals(7, JournalReader.open(directory).lastSequence());
    assertEquals(10, JournalReader.open(kept).lastSequence());
    assertTrue(Files.isSameFile(snapshot, kept.resolve("snapshots").resolve("s1-e1")), "no space");
  }

  @Test
  void shouldResumeAfterACrash() throws IOException {
    try (ChronicleJournal journal = open()) {
      records.append(journal, 1, 8, 10);
    }
    Path kept = giveUp();
    Files.createDirectories(kept);
    Files.createFile(kept.resolve(NodeIdentity.FILE_NAME));
    Files.move(directory.resolve("snapshots"), kept.resolve("snapshots"));
    try (ChronicleJournal journal = open()) {
      assertEquals(0, journal.lastSequence());
    }
    assertEquals(10, JournalReader.open(kept).lastSequence());
    assertTrue(Files.exists(kept.resolve("snapshots").resolve("s1-e1")));
  }

  @Test
  @Tag("slow")
  void shouldKeepTheLastOnesOnly() throws IOException {
    for (int i = 0; i < 5; i++) {
      open().close();
      giveUp();
    }
    open().close();
    assertEquals(
        List.of("3", "4", "5"),
        TestFiles.list(directory.resolve(SetAside.DIRECTORY_NAME))
            .map(p -> p.getFileName().toString())
            .sorted()
            .toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"segments", "snapshots", SetAside.DIRECTORY_NAME})
  void shouldLeaveASubdirectoryOnItsDisk(String name, @TempDir Path disk) throws IOException {
    Files.createSymbolicLink(directory.resolve(name), disk);
    assertEquals(List.of(directory.resolve(name)), DiskLayout.separate(directory));
    for (int round = 1; round <= 4; round++) {
      try (ChronicleJournal journal = open()) {
        records.append(journal, 1, 8, round);
      }
      Path kept = giveUp();
      byte[] order = Files.readAllBytes(directory.resolve(SetAside.ORDER_NAME));
      SetAside.carryOut(directory);
      Files.write(
          directory.resolve(SetAside.ORDER_NAME), order); // as after a crash at the last step

      try (ChronicleJournal journal = open()) {
        assertEquals(0, journal.lastSequence());
      }
      assertEquals(disk, Files.readSymbolicLink(directory.resolve(name)));
      assertEquals(round, JournalReader.open(kept).lastSequence());
      assertEquals("state", Files.readString(kept.resolve("snapshots/s1-e1")));
      assertFalse(Files.exists(directory.resolve("snapshots/s1-e1")));
    }
    assertEquals(
        List.of("2", "3", "4"),
        TestFiles.list(disk)
            .map(path -> path.getFileName().toString().replace("given-up-", ""))
            .filter(number -> number.length() == 1)
            .sorted()
            .toList());
  }

  @Test
  void shouldLeaveOtherFilesOnTheDiskAlone(@TempDir Path disk) throws IOException {
    Path backup = Files.createFile(disk.resolve("monday.tar"));
    Files.createSymbolicLink(directory.resolve("snapshots"), disk);
    Files.createSymbolicLink(
        directory.resolve("segments"), Files.createDirectory(disk.resolve("segments")));
    try (ChronicleJournal journal = open()) {
      records.append(journal, 1, 8, 10);
    }

    Path kept = giveUp();
    open().close();

    assertTrue(Files.exists(backup));
    assertEquals(10, JournalReader.open(kept).lastSequence());
    assertEquals("state", Files.readString(kept.resolve("snapshots/s1-e1")));
  }

  @Test
  void shouldMoveNothingWhileADiskIsMissing(@TempDir Path disks) throws IOException {
    Path disk = Files.createDirectory(disks.resolve("mounted"));
    Files.createSymbolicLink(directory.resolve("snapshots"), disk);
    try (ChronicleJournal journal = open()) {
      records.append(journal, 1, 8, 10);
    }
    Path kept = giveUp();
    Files.move(disk, disks.resolve("away"));

    String error = assertThrows(JournalException.class, this::open).getMessage();
    assertTrue(error.contains("Mount its disk"), error);
    assertEquals(10, JournalReader.open(directory).lastSequence());

    Files.move(disks.resolve("away"), disk);
    open().close();
    assertEquals("state", Files.readString(kept.resolve("snapshots/s1-e1")));
  }

  @Test
  void shouldNotCountTheOutputLogsMovesAgainstTheJournals(@TempDir Path disk) throws IOException {
    Path outputs = Files.createDirectory(directory.resolve("outputs"));
    Files.createSymbolicLink(outputs.resolve("segments"), disk);
    try (ChronicleJournal journal = open()) {
      records.append(journal, 1, 8, 10);
    }
    Path first = SetAside.order(directory, List.of("outputs"));
    open().close();
    for (int i = 0; i < 3; i++) {
      JournalFixture.open(outputs).close();
      SetAside.order(outputs, List.of());
    }
    JournalFixture.open(outputs).close();

    SetAside.order(directory, List.of("outputs"));
    open().close();

    assertEquals(10, JournalReader.open(first).lastSequence());
  }

  @Test
  void shouldNameAMissingDiskAtTheStart() throws IOException {
    Files.createSymbolicLink(directory.resolve("segments"), directory.resolve("missing"));

    String error = assertThrows(JournalException.class, this::open).getMessage();

    assertTrue(error.contains("segments is a symbolic link to a missing directory"), error);
  }

  @Test
  void shouldRecognizeAMountPoint() {
    assertTrue(DiskLayout.isSeparate(Path.of("/proc")));
    assertFalse(DiskLayout.isSeparate(directory));
  }
}
