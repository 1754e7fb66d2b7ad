package io.hotpair.journal.writer;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.journal.JournalFixture;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentStore;
import io.hotpair.journal.segment.SegmentView;
import io.hotpair.journal.segment.WriteErrors;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Chronicle blocks for seconds if a segment vanishes while it is being opened. */
class PruneRaceTest {
  @Test
  void shouldKeepASegmentWhileACursorOpensIt(@TempDir Path directory) throws Exception {
    try (ChronicleJournal journal =
        ChronicleJournal.open(JournalFixture.context(directory).segmentMaxRecords(10))) {
      new JournalFixture().append(journal, 1, 8, 25);
    }
    SegmentStore store = new SegmentStore(directory);
    SegmentId oldest = store.list().holding(1);
    try (WritableSegments segments =
        new WritableSegments(store, store.list(), 1 << 20, 0, null, new WriteErrors(directory))) {
      SegmentView view = segments.view(() -> 25);
      FutureTask<Void> pruning =
          new FutureTask<>(
              () -> {
                segments.prune(20);
                return null;
              });
      Thread pruner = new Thread(pruning);

      assertTrue(
          view.ifPresent(
              oldest,
              () -> {
                pruner.start();
                while (pruner.isAlive() && pruner.getState() != Thread.State.WAITING) {
                  Thread.onSpinWait();
                }
                return Files.exists(store.path(oldest));
              }));

      pruning.get();
      assertFalse(Files.exists(store.path(oldest)));
      assertFalse(view.ifPresent(oldest, () -> true));
    }
  }
}
