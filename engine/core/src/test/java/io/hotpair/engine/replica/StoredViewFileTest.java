package io.hotpair.engine.replica;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.JournalException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StoredViewFileTest {
  @TempDir Path directory;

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
