package io.hotpair.journal.segment;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.JournalFixture;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.writer.ChronicleJournal;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ForcedPartTest {
  private static final int MANY = 40_000;

  @TempDir private Path directory;

  @Test
  void shouldFindTheEpochsOfItsRecordsAndWhereTheNextOneIs() throws IOException {
    JournalFixture fixture = new JournalFixture();
    try (ChronicleJournal journal = JournalFixture.open(directory)) {
      fixture.append(journal, 2, 10, MANY);
      fixture.append(journal, 3, 10, 1);
      fixture.append(journal, 5, 10, MANY);
      journal.force();
      fixture.append(journal, 6, 10, 10);
      SegmentStore store = new SegmentStore(directory);
      Path segment = store.path(store.list().last());
      for (long last : new long[] {1, MANY, MANY + 1, MANY + 2, 2 * MANY}) {
        EpochTable epochs = new EpochTable();
        try (ForcedPart part = new ForcedPart(segment, 1)) {
          part.addTo(epochs, last);
          assertTrue(epochs.isSameAs(journal.epochs().upTo(last)), "up to " + last);
          try (SegmentScanner scanner =
              new SegmentScanner(
                  SegmentQueues.dataFile(segment), last + 1, part.positionOf(last + 1))) {
            assertTrue(scanner.next(epochs));
            assertEquals(last + 1, scanner.record().sequence());
          }
        }
      }
      Recovery found = Recovery.of(store, store.list());
      assertTrue(found.epochs().isSameAs(journal.epochs()));
      assertEquals(journal.lastSequence(), found.lastSequence());
    }
  }
}
