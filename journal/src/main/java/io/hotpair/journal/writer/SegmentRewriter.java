package io.hotpair.journal.writer;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.segment.SegmentAppender;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentQueues;
import io.hotpair.journal.segment.SegmentStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Notices if something deletes the segments of an open journal, and writes the held ones again. Use
 * it on one thread at a time, and not on the owner thread.
 */
final class SegmentRewriter {
  /**
   * Older segments are checked less often. A cleaner that reaches them usually reaches these too.
   */
  private static final int RECENT = 32;

  private static final int CHECKS_PER_FULL_CHECK = 50;

  private final SegmentStore store;
  private final WritableSegments segments;
  private final HeldSegments held;
  private int checksUntilFull;
  private volatile @Nullable Path lost;

  SegmentRewriter(SegmentStore store, WritableSegments segments) {
    this.store = store;
    this.segments = segments;
    held = segments.held();
  }

  /**
   * Writes deleted files again, and returns whether there were any.
   *
   * @param isLast whether the journal gets no more records, so that it needs no free space.
   */
  boolean rewriteDeleted(boolean isLast) throws IOException {
    List<SegmentId> all = segments.map().effective();
    checksUntilFull = isLast ? 0 : checksUntilFull - 1;
    boolean isAnyDeleted = false;
    Path newestLost = null;
    // Newest first. A segment that returned before its successor could undo a truncation.
    for (int age = 0; age < all.size() && (age < RECENT || checksUntilFull <= 0); age++) {
      SegmentId id = all.get(all.size() - 1 - age);
      HeldSegment segment = held.get(id);
      if (segment == null) {
        if (checksUntilFull <= 0 && !isPresent(id, age < held.limit) && newestLost == null) {
          newestLost = store.path(id);
        }
      } else if (segment.lacksFile() || (age == 0 && segment.data().isReplaced())) {
        checksUntilFull = 0; // until a check finds nothing
        isAnyDeleted |= rewrite(id, segment, isLast);
      }
    }
    if (checksUntilFull <= 0 && !isAnyDeleted) {
      lost = newestLost;
      checksUntilFull = CHECKS_PER_FULL_CHECK;
    }
    return isAnyDeleted;
  }

  private boolean rewrite(SegmentId id, HeldSegment segment, boolean isLast) throws IOException {
    segments.rewritingLock().lock();
    try {
      if (held.get(id) != segment || !segments.map().effective().contains(id)) {
        return false; // the journal itself has removed the segment
      }
      if (!isLast && id.equals(segments.map().last())) {
        // If no segment can be created, the journal must keep this one rather than fail.
        segments.prepareSpare();
      }
      segment.seal();
      SegmentAppender active = segments.appender();
      long position = active.dataPath().startsWith(store.path(id)) ? active.position() : 0;
      long end = position > 0 ? position : segment.data().length();
      if (!isLast && !segments.space().has(end)) {
        throw new IOException("a copy would use up the disk's reserve, so free some space");
      }
      segment.rewrite(end);
      segments.onRewritten();
      return true;
    } finally {
      segments.rewritingLock().unlock();
    }
  }

  /** Returns false if a segment is deleted although the journal still needs it. */
  private boolean isPresent(SegmentId id, boolean isToBeHeld) {
    segments.rewritingLock().lock();
    try {
      if (!isToBeHeld) {
        SegmentQueues.dataFile(store.path(id));
      } else if (segments.map().effective().contains(id)) {
        held.hold(id);
      }
      return true;
    } catch (NoSuchFileException | JournalException e) {
      return !segments.map().effective().contains(id);
    } catch (IOException | UncheckedIOException e) {
      return true; // a disk error is reported by whoever needs the segment
    } finally {
      segments.rewritingLock().unlock();
    }
  }

  /** Returns the newest segment that was deleted while it was not held, or null. Thread-safe. */
  @Nullable Path lost() {
    return lost;
  }
}
