package io.hotpair.engine.internal.watchdog;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.LastSeen;
import io.hotpair.engine.kernel.model.Position;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LastSeenFileTest {
  private static final SortedSet<Integer> NODES = new TreeSet<>(Set.of(1, 30));
  private static final LastSeen ONE = seen(1);
  private static final LastSeen TWO = seen(2);

  @TempDir private Path directory;

  private static LastSeen seen(long number) {
    return new LastSeen(
        "5f171eba-161a-4337-b559-f54495dd0567",
        new Position(number, 100 * number),
        new Position(number, 90 * number),
        7 * number,
        number);
  }

  private Path file() {
    return directory.resolve("seen");
  }

  private LastSeenFile open() throws IOException {
    return LastSeenFile.open(file(), 42, NODES);
  }

  private LastSeen readAgain(int nodeId) throws IOException {
    try (LastSeenFile notes = open()) {
      return notes.get(nodeId);
    }
  }

  @Test
  void shouldKeepWhatWasNotedLastOfEachNode() throws IOException {
    try (LastSeenFile notes = open()) {
      assertEquals(LastSeen.NOTHING, notes.get(1));
      notes.set(1, ONE);
      notes.set(30, ONE);
      notes.set(30, TWO);
      assertEquals(ONE, notes.get(1));
      assertEquals(TWO, notes.get(30));
      assertEquals(LastSeen.NOTHING, notes.get(7));
    }
    assertEquals(ONE, readAgain(1));
    assertEquals(TWO, readAgain(30));
  }

  @Test
  void shouldIgnoreANoteWithACorrectChecksumAndAnImpossibleLength() throws IOException {
    for (int length : new int[] {-1, 200, Integer.MAX_VALUE}) {
      ByteBuffer note = RegisterLayout.body(RegisterLayout.PAGE_LENGTH).putLong(42).putInt(1);
      note.put(new byte[5 * Long.BYTES]).putInt(length);
      Files.write(file(), RegisterLayout.seal(note).array());
      assertSame(LastSeen.NOTHING, readAgain(1));
    }
  }

  @Test
  void shouldTouchTheFileOnlyInAFlushWhereThereAreFlushes() throws IOException {
    try (LastSeenFile notes = open()) {
      notes.flushInBackground();
      byte[] before = Files.readAllBytes(file());
      notes.set(1, ONE);
      assertEquals(ONE, notes.get(1));
      assertArrayEquals(before, Files.readAllBytes(file()));
      notes.flush();
      Path image = Files.copy(file(), directory.resolve("image"));
      try (LastSeenFile copy = LastSeenFile.open(image, 42, NODES)) {
        assertEquals(ONE, copy.get(1));
      }
    }
  }

  @Test
  void shouldWriteImmediatelyWithoutABackgroundFlusher() throws IOException {
    try (LastSeenFile notes = open()) {
      notes.set(30, TWO);
      Path image = Files.copy(file(), directory.resolve("image"));
      try (LastSeenFile copy = LastSeenFile.open(image, 42, NODES)) {
        assertEquals(TWO, copy.get(30));
      }
    }
  }

  @Test
  void shouldReadATornNoteAsNothingAndNeverAsSomethingWrong() throws IOException {
    try (LastSeenFile notes = open()) {
      notes.set(1, ONE);
    }
    byte[] before = Files.readAllBytes(file());
    try (LastSeenFile notes = open()) {
      notes.set(1, TWO);
    }
    byte[] after = Files.readAllBytes(file());
    int nothing = 0;
    for (int cut = 0; cut < 256; cut++) {
      byte[] torn = after.clone();
      System.arraycopy(before, cut, torn, cut, before.length - cut);
      Files.write(file(), torn);
      LastSeen read = readAgain(1);
      boolean isWhole = Arrays.equals(torn, after) || Arrays.equals(torn, before);
      assertTrue(isWhole != read.equals(LastSeen.NOTHING), "cut at " + cut + ": " + read);
      nothing += isWhole ? 0 : 1;
    }
    assertTrue(nothing > 40, "torn: " + nothing);
  }

  @Test
  void shouldReadAMissingFileAndAnotherClustersNotesAsNothing() throws IOException {
    try (LastSeenFile notes = open()) {
      notes.set(1, ONE);
    }
    try (LastSeenFile other = LastSeenFile.open(file(), 43, NODES)) {
      assertEquals(LastSeen.NOTHING, other.get(1));
    }
    Files.delete(file());
    assertEquals(LastSeen.NOTHING, readAgain(1));
  }

  @Test
  void shouldRewriteEverythingAfterAFailedFsync() throws IOException {
    open().close();
    byte[] onDisk = Files.readAllBytes(file());
    FailingChannel channel = new FailingChannel(file());
    try (LastSeenFile notes = new LastSeenFile(channel, 42, NODES)) {
      notes.flushInBackground();
      notes.set(1, ONE);
      channel.isRefusing = true;
      assertThrows(IOException.class, notes::flush);
      channel.isRefusing = false;
      Files.write(file(), onDisk);
      notes.flush();
      Path image = Files.copy(file(), directory.resolve("image"));
      try (LastSeenFile copy = LastSeenFile.open(image, 42, NODES)) {
        assertEquals(ONE, copy.get(1));
      }
    }
  }
}
