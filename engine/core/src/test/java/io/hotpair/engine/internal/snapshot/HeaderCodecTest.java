package io.hotpair.engine.internal.snapshot;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.engine.kernel.state.SnapshotHeader;
import io.hotpair.journal.record.EpochTable;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HeaderCodecTest {
  @TempDir Path directory;

  @Test
  void shouldStoreTheMaximumNumberOfEpochs() throws IOException {
    try (FrameReader reader =
        new FrameReader(LocalDisk.INSTANCE, writeHeader(SnapshotHeader.MAX_EPOCHS))) {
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
    try (Disk.OpenFile file = LocalDisk.INSTANCE.create(path)) {
      FrameWriter writer =
          new FrameWriter(
              file, Pacer.none(), Capacities.PRODUCTION.get(Capacity.SNAPSHOT_FSYNC_BYTES));
      new HeaderCodec().writeHeader(header, writer);
      writer.flush();
    }
    return path;
  }
}
