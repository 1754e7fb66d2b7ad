package io.hotpair.journal.writer;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.JournalException;
import io.hotpair.journal.JournalFixture;
import io.hotpair.journal.segment.SegmentCursor;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentMap;
import io.hotpair.journal.segment.SegmentTailer;
import io.hotpair.journal.segment.SegmentView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PruneRaceTest {
  @Test
  void shouldReportPruningIfASegmentGoesWhileACursorOpensIt(@TempDir Path directory)
      throws IOException {
    try (ChronicleJournal journal =
        ChronicleJournal.open(JournalFixture.context(directory).segmentMaxRecords(10))) {
      new JournalFixture().append(journal, 1, 8, 25);
    }
    try (WritableSegments segments = JournalFixture.segments(directory, 1 << 20);
        JournalCursor cursor = new SegmentCursor(new PruningView(segments), 1)) {
      Path oldest = JournalFixture.path(directory, segments.map().holding(1));

      assertFalse(cursor.next());

      assertFails(JournalException.class, cursor::next, "was pruned up to record 20");
      assertFalse(Files.exists(oldest));
    }
  }

  /** Prunes after the cursor has chosen its segment. */
  private record PruningView(WritableSegments writable) implements SegmentView {
    @Override
    public SegmentTailer open(SegmentId segment) throws IOException {
      writable.prune(20);
      return writable.held().open(segment);
    }

    @Override
    public long lastSequence() {
      return 25;
    }

    @Override
    public SegmentMap segments() {
      return writable.map();
    }

    @Override
    public Path path(SegmentId segment) {
      return Path.of(segment.name());
    }

    @Override
    public boolean isGone(SegmentId segment) {
      return false;
    }

    @Override
    public void release(SegmentTailer tailer) {
      tailer.close();
    }
  }
}
