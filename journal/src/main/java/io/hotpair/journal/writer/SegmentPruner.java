package io.hotpair.journal.writer;

import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** Deletes or archives the segments that are no longer needed. Not thread-safe. */
final class SegmentPruner implements AutoCloseable {
  private record Pending(SegmentId id, @Nullable HeldSegment files) {}

  private final SegmentStore store;

  /** Null if segments are deleted. */
  private final SegmentArchive archive;

  /** Segments that the journal no longer serves but that are still on disk, oldest first. */
  private final Deque<Pending> pending = new ConcurrentLinkedDeque<>();

  SegmentPruner(SegmentStore store, Path archive) {
    this.store = store;
    this.archive = archive == null ? null : new SegmentArchive(store, archive);
  }

  /** Queues a segment, and takes over its files if they are held. */
  void add(SegmentId segment, @Nullable HeldSegment files) {
    assert pending.isEmpty() || pending.getLast().id().ordinal() <= segment.ordinal()
        : "segments are removed oldest first, so that a crash leaves no gap";
    pending.add(new Pending(segment, files));
  }

  /**
   * Removes the queued segments, oldest first. Each removal is atomic, so a crash leaves a journal
   * without gaps. After a failure, the next call resumes with the same segment.
   */
  void resume() throws IOException {
    for (Pending next = pending.peek(); next != null; next = pending.peek()) {
      if (archive != null && next.files() != null && next.files().lacksFile()) {
        next.files().rewrite(Long.MAX_VALUE); // the archive must not get a gap
      }
      if (archive != null && Files.exists(store.path(next.id()))) {
        archive.add(next.id());
      }
      store.delete(next.id(), true);
      CloseHelper.close(pending.remove().files());
    }
  }

  @Override
  public void close() {
    pending.forEach(each -> CloseHelper.close(each.files()));
  }
}
