package io.hotpair.engine.backup;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.manifest.BackupFile.Segment;
import java.io.IOException;
import java.util.List;

/**
 * Merges the small log segments that frequent backup runs create. The number of files then depends
 * on the amount of data, not on the number of runs. A merge only concatenates the files, because
 * concatenated gzip files form a valid gzip file.
 */
final class SegmentMerger {
  static final int MIN_SEGMENTS = 32;

  private static final long SMALL_BYTES = SegmentWriter.TARGET_BYTES / 4;

  private SegmentMerger() {}

  /**
   * Merges the small segments at the end of the list into one segment, if there are at least {@link
   * #MIN_SEGMENTS} of them.
   */
  static void mergeTail(BackupStore store, List<Segment> segments, Throttle throttle)
      throws IOException {
    int from = segments.size();
    while (from > 0
        && segments.get(from - 1).length() < SMALL_BYTES
        && (from == segments.size()
            || segments.get(from - 1).last() + 1 == segments.get(from).first())) {
      from--;
    }
    List<Segment> tail = segments.subList(from, segments.size());
    if (tail.size() >= MIN_SEGMENTS) {
      Segment merged = concatenate(store, tail, throttle);
      tail.clear();
      segments.add(merged);
    }
  }

  private static Segment concatenate(BackupStore store, List<Segment> parts, Throttle throttle)
      throws IOException {
    Segment first = parts.get(0);
    Segment last = parts.get(parts.size() - 1);
    try (DraftFile draft = store.newFile(first.log().directory())) {
      for (Segment part : parts) {
        draft.append(store.directory(), part, throttle, first.log().directory());
      }
      Segment merged =
          new Segment(
              first.log(),
              first.first(),
              last.last(),
              first.firstNs(),
              last.lastNs(),
              parts.stream().mapToLong(Segment::recordBytes).sum(),
              draft.length(),
              draft.checksum());
      store.publish(draft, merged);
      return merged;
    } catch (JournalException e) {
      throw store.damaged(e);
    }
  }
}
