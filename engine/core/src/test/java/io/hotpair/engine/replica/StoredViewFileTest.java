package io.hotpair.engine.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.protocol.identity.StoredView;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.CRC32C;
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
}
