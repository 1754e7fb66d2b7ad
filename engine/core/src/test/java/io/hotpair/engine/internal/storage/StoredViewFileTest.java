package io.hotpair.engine.internal.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.wire.PromiseFrame;
import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.zip.CRC32C;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredViewFileTest {
  @TempDir Path directory;

  @Test
  void shouldFindNoViewAfterItWasCleared() {
    View view = new View(4, 1, 0, List.of(new Member(0, 4)));
    try (StoredViewFile file = StoredViewFile.open(directory)) {
      file.write(StoredView.NONE.with(view), null);
      file.write(StoredView.NONE, null);
    }

    try (StoredViewFile file = StoredViewFile.open(directory)) {
      assertEquals(View.NONE, file.found().view());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 200})
  void shouldRefuseASlotWithACorrectChecksumAndNoView(int viewLength) throws IOException {
    int length = 20 + viewLength;
    ByteBuffer content = ByteBuffer.allocate(8_192).order(ByteOrder.LITTLE_ENDIAN);
    content.putInt(4, length).putLong(8, 1);
    CRC32C crc = new CRC32C();
    crc.update(content.array(), 4, 4 + length);
    Path file = directory.resolve(StoredViewFile.FILE_NAME);
    Files.write(file, content.putInt(0, (int) crc.getValue()).array());

    String message =
        assertThrows(JournalException.class, () -> StoredViewFile.open(directory)).getMessage();

    assertTrue(message.startsWith(file.toString()) && message.contains("no valid view"), message);
  }

  @Test
  void shouldStoreATimelineInAFormThatOlderBuildsRefuse(@TempDir Path node) throws IOException {
    View view = new View(9, 9, 0, List.of(new Member(0, 1)));
    StoredView stored =
        new StoredView(
            1,
            view,
            List.of(),
            List.of(),
            -1,
            10,
            new Timeline(9, List.of()),
            LastLoss.of(9, 0),
            SiteState.STEADY);
    try (StoredViewFile file = StoredViewFile.open(node)) {
      file.write(stored, null);
    }
    try (StoredViewFile file = StoredViewFile.open(node)) {
      assertEquals(stored, file.found());
    }
    byte[] bytes = Files.readAllBytes(node.resolve(StoredViewFile.FILE_NAME));
    // An older build passes the view in the second slot straight to the frame's decoder.
    byte[] frame = Arrays.copyOfRange(bytes, 4_096 + 28, bytes.length);
    assertThrows(IllegalStateException.class, () -> PromiseFrame.decode(frame));
  }

  @Test
  void shouldKeepTheFsyncedViewIfAllLaterWritesAreTorn() throws IOException {
    Path path = directory.resolve(StoredViewFile.FILE_NAME);
    View view = new View(4, 1, 0, List.of(new Member(0, 4)));
    byte[] disk;
    try (StoredViewFile file = StoredViewFile.open(directory)) {
      file.write(StoredView.NONE.with(view), null);
      file.force();
      disk = Files.readAllBytes(path);
      file.write(StoredView.NONE.with(view), new Member(1, 5));
      file.write(StoredView.NONE.with(view), new Member(1, 6));
    }
    byte[] cached = Files.readAllBytes(path);
    for (int slot : new int[] {0, 4_096}) {
      System.arraycopy(cached, slot, disk, slot, 16);
    }
    Files.write(path, disk);

    try (StoredViewFile file = StoredViewFile.open(directory)) {
      assertEquals(view, file.found().view());
    }
  }

  @Test
  void shouldKeepTheViewThroughDeletionsAndLeaveNoFileOpen() throws IOException {
    Path path = directory.resolve(StoredViewFile.FILE_NAME);
    View view = new View(4, 1, 0, List.of(new Member(0, 4)));
    StoredViewFile file = StoredViewFile.open(directory);
    file.write(StoredView.NONE.with(view), null);
    for (int i = 0; i < 2; i++) {
      Files.delete(path);
      assertTrue(file.rewriteDeleted());
      assertFalse(file.rewriteDeleted());
    }
    file.close();

    try (StoredViewFile reopened = StoredViewFile.open(directory)) {
      assertEquals(view, reopened.found().view());
    }
    Files.delete(path);
    assertThrows(IOException.class, file::rewriteDeleted);
    assertEquals(List.of(), OpenFiles.below(directory));
  }

  @Test
  void shouldFsyncTheCopyOfADeletedFile(@TempDir Path scratch) throws IOException {
    Path events = scratch.resolve("events.jfr");
    try (StoredViewFile file = StoredViewFile.open(directory);
        Recording recording = new Recording()) {
      Files.delete(directory.resolve(StoredViewFile.FILE_NAME));
      recording.enable("jdk.FileWrite").withoutThreshold();
      recording.enable("jdk.FileForce").withoutThreshold();
      recording.start();
      assertTrue(file.rewriteDeleted());
      recording.dump(events);
    }

    RecordedEvent last =
        RecordingFile.readAllEvents(events).stream()
            .filter(
                event -> String.valueOf(event.getString("path")).endsWith(StoredViewFile.FILE_NAME))
            .max(Comparator.comparing(RecordedEvent::getStartTime))
            .orElseThrow();
    assertEquals("jdk.FileForce", last.getEventType().getName());
  }
}
