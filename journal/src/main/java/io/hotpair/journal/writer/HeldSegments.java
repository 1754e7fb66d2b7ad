package io.hotpair.journal.writer;

import io.hotpair.journal.disk.FileMapping;
import io.hotpair.journal.disk.Volume;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentMap;
import io.hotpair.journal.segment.SegmentStore;
import io.hotpair.journal.segment.SegmentTailer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Owns the open files of a journal's newest segments. Cursors read through these files, so a
 * deletion does not affect them. Thread-safe, but a segment must be released, taken or rewritten
 * only under {@link WritableSegments#rewritingLock}.
 */
final class HeldSegments implements AutoCloseable {
  /** A journal that is kept has thousands of segments. */
  private static final int MAX_HELD = 1024;

  private static final int MIN_HELD = 4;

  /** The process's descriptors that are left to its clients. */
  private static final int RESERVED_DESCRIPTORS = 1024;

  /**
   * Each segment takes four descriptors, so a log may use 1/32 of the others. A process can have
   * many logs.
   */
  private static final int DESCRIPTORS_PER_SEGMENT = 128;

  final int limit = limit();
  private final SegmentStore store;
  private final Volume volume;
  private final Map<SegmentId, HeldSegment> held = new ConcurrentHashMap<>();
  private @Nullable SegmentMap followed;

  HeldSegments(SegmentStore store) throws IOException {
    this.store = store;
    volume = Volume.of(store.directory());
  }

  /** Returns how many segments may be held. */
  static int limit() {
    try {
      Matcher files =
          Pattern.compile("Max open files +(\\d{1,9})")
              .matcher(Files.readString(Path.of("/proc/self/limits")));
      int allowed =
          files.find()
              ? (Integer.parseInt(files.group(1)) - RESERVED_DESCRIPTORS) / DESCRIPTORS_PER_SEGMENT
              : 0;
      return Math.max(MIN_HELD, Math.min(MAX_HELD, allowed));
    } catch (IOException e) {
      return MIN_HELD;
    }
  }

  /** Creates the segments' directory if it is deleted. Throws if its disk is unmounted. */
  void restoreDirectory() throws IOException {
    volume.createDirectories(store.directory());
  }

  /** Opens a segment's files. */
  HeldSegment hold(SegmentId id) throws IOException {
    HeldSegment segment = new HeldSegment(store.path(id), volume);
    CloseHelper.close(held.put(id, segment));
    return segment;
  }

  @Nullable HeldSegment get(SegmentId id) {
    return held.get(id);
  }

  /** Hands a segment to the caller, who must close it. */
  @Nullable HeldSegment take(SegmentId id) {
    return held.remove(id);
  }

  /** Opens a tailer, by the segment's name only if the segment is not held. */
  SegmentTailer open(SegmentId id) throws IOException {
    HeldSegment segment = held.get(id);
    FileMapping mapping = segment == null ? null : segment.data().map();
    return mapping == null
        ? SegmentTailer.open(store.path(id), id.firstSequence())
        : new SegmentTailer(mapping, id.firstSequence());
  }

  /** Closes the segments that have left the map, and those beyond the limit that have a name. */
  void release(SegmentMap map) {
    if (map == followed) {
      return;
    }
    followed = map;
    List<SegmentId> all = map.effective();
    Set<SegmentId> kept = Set.copyOf(all);
    long oldest = all.size() > limit ? all.get(all.size() - limit).ordinal() : 0;
    held.forEach((id, segment) -> {
      // A segment is held before it enters the map.
      boolean hasLeft = id.ordinal() < map.lastOrdinal() && !kept.contains(id);
      if (hasLeft || (id.ordinal() < oldest && !segment.lacksFile())) {
        CloseHelper.close(take(id));
      }
    });
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(held.values());
    held.clear();
  }
}
