package io.hotpair.journal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Deletes segments that are no longer needed, or moves them to an archive. One thread at a time.
 */
final class SegmentPruner {
  private final SegmentStore store;

  /** Null if segments are deleted. */
  private final SegmentArchive archive;

  /** Segments that the journal no longer serves but that are still on disk, oldest first. */
  private final Deque<SegmentId> pending = new ArrayDeque<>();

  SegmentPruner(SegmentStore store, Path archive) {
    this.store = store;
    this.archive = archive == null ? null : new SegmentArchive(store, archive);
  }

  /**
   * Lets segments go, the oldest first, each in one step: a crash leaves a journal that begins with
   * one of them, or the one behind them.
   */
  void dispose(List<SegmentId> segments) throws IOException {
    pending.addAll(segments);
    resume();
  }

  /**
   * Finishes what a failure left undone. Skipping a segment would leave a gap in both the journal
   * and the archive.
   */
  void resume() throws IOException {
    while (!pending.isEmpty()) {
      SegmentId segment = pending.peekFirst();
      if (archive != null && Files.exists(store.path(segment))) {
        archive.add(segment);
      }
      if (Files.exists(store.path(segment))) {
        DurableFiles.deleteTree(store.setAside(segment));
      }
      pending.removeFirst();
    }
  }
}
