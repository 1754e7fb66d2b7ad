package io.hotpair.journal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.record.OutputPackTest;
import io.hotpair.journal.record.OutputPackWriter;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.PackLayout;
import io.hotpair.journal.writer.ChronicleJournal;
import java.nio.file.Path;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputCursorTest {
  @TempDir Path directory;

  private static DirectBuffer output(long n) {
    return OutputPackTest.output(n, 1, new byte[] {(byte) n});
  }

  private static OutputPackWriter pack(long... numbers) {
    OutputPackWriter pack = new OutputPackWriter(PackLayout.MAX_LENGTH);
    for (long n : numbers) {
      assertTrue(pack.add(new OutputRecord().wrap(output(n), 0, output(n).capacity())));
    }
    return pack;
  }

  @Test
  void shouldReadPackedOutputsWithoutDecodingThem() {
    var context = new ChronicleJournal.Context().directory(directory).clusterName("test");
    try (ChronicleJournal log = ChronicleJournal.open(context.nodeId(0).minFreeBytes(0))) {
      log.append(output(1), 0, output(1).capacity());
      log.append(pack(2, 3));
      log.append(output(4), 0, output(4).capacity());
      log.append(pack(5, 6));
      OutputRecord spare = new OutputRecord();
      try (JournalCursor cursor = log.cursor(1)) {
        for (long n : List.of(1, 2, 3, 4, 5, 6)) {
          assertTrue(cursor.next());
          OutputRecord read = cursor.output(spare);
          assertEquals(output(n), new UnsafeBuffer(read.encode(), 0, read.recordLength()));
          assertEquals(n < 4 ? 1 : 4, spare.position(), "only plain records are decoded");
        }
      }
    }
  }
}
