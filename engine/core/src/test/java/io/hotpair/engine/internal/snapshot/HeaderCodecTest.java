package io.hotpair.engine.internal.snapshot;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.journal.record.EpochTable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeaderCodecTest {
  @TempDir Path directory;

  @Test
  void shouldStoreTheMaximumNumberOfEpochs() throws IOException {
    try (FrameReader reader = new FrameReader(writeHeader(SnapshotHeader.MAX_EPOCHS))) {
      assertEquals(FrameKind.HEADER, reader.next());
      assertEquals(65_534, new HeaderCodec().readHeader(reader).epochs().size());
    }
  }

  @Test
  void shouldNameTheLimitIfThereAreMoreEpochs() {
    assertFails(
        SnapshotException.class,
        () -> writeHeader(SnapshotHeader.MAX_EPOCHS + 1),
        "more than 65534 epochs");
  }

  private Path writeHeader(int epochs) throws IOException {
    EpochTable table = new EpochTable();
    for (int epoch = 1; epoch <= epochs; epoch++) {
      table.onRecord(epoch, epoch);
    }
    SnapshotHeader header = new SnapshotHeader("cluster", "service", epochs, epochs, 0, 0, table);
    Path path = directory.resolve("snapshot");
    try (FileChannel file =
        FileChannel.open(path, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      FrameWriter writer = new FrameWriter(file, Pacer.none());
      new HeaderCodec().writeHeader(header, writer);
      writer.flush();
    }
    return path;
  }
}
