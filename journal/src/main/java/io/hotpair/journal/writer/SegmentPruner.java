package io.hotpair.journal.writer;

import io.hotpair.journal.disk.DurableFiles;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Deletes or archives the segments that are no longer needed. Not thread-safe. */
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
   * Removes segments, oldest first. Each removal is atomic, so a crash leaves a journal without
   * gaps.
   */
  void dispose(List<SegmentId> segments) throws IOException {
    pending.addAll(segments);
    resume();
  }

  /**
   * Finishes any removals that failed earlier. Skipping a segment would leave a gap in both the
   * journal and the archive.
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
