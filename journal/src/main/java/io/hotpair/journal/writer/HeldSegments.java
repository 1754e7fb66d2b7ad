package io.hotpair.journal.writer;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.segment.SegmentAppender;
import io.hotpair.journal.segment.SegmentId;
import io.hotpair.journal.segment.SegmentMap;
import io.hotpair.journal.segment.SegmentQueues;
import io.hotpair.journal.segment.SegmentStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.agrona.CloseHelper;

/**
 * Notices if something deletes the segments of an open journal, and writes the newest ones again.
 * Those cover the records since a snapshot. Use it on one background thread.
 */
final class HeldSegments implements AutoCloseable {
  /**
   * Older segments are checked less often. A cleaner that reaches them usually reaches these too.
   */
  private static final int RECENT = 32;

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

  private static final long NONE = Long.MAX_VALUE;
  private static final int CHECKS_PER_FULL_CHECK = 50;

  private final SegmentStore store;
  private final WritableSegments segments;
  private final RollPlan rollPlan;
  private final LongSupplier lastSequence;

  /** Newest first. A segment that returned before its successor could undo a truncation. */
  private final List<HeldSegment> held = new ArrayList<>();

  private int limit;
  private SegmentMap followed;
  private SegmentId lost;
  private int checks;
  private long firstIncomplete = NONE;

  HeldSegments(
      SegmentStore store, WritableSegments segments, RollPlan rollPlan, LongSupplier lastSequence) {
    this.store = store;
    this.segments = segments;
    this.rollPlan = rollPlan;
    this.lastSequence = lastSequence;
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

  /**
   * Writes deleted files again, and returns whether there were any.
   *
   * @param isThorough whether to check the older segments now.
   * @param keepsReserve whether to fail rather than use the free space that the journal needs.
   */
  boolean rewriteDeleted(boolean isThorough, boolean keepsReserve) throws IOException {
    limit = limit == 0 ? limit() : limit;
    segments.created().startHolding();
    SegmentMap map = segments.map();
    boolean isFull = ++checks % CHECKS_PER_FULL_CHECK == 0 || isThorough || firstIncomplete != NONE;
    firstIncomplete = NONE;
    if (map != followed || isFull) {
      follow(map);
    }
    boolean isAnyDeleted = false;

    for (int i = 0; i < held.size() && (i < RECENT || isFull || firstIncomplete != NONE); i++) {
      HeldSegment segment = held.get(i);
      if (segment.lacksFile() || segment.isDetached()) {
        firstIncomplete = segment.id.firstSequence();
        isAnyDeleted |= rewrite(segment, keepsReserve);
      }
    }

    return isAnyDeleted;
  }

  /**
   * Returns the record from which the last check has found files missing or stale, or {@link
   * Long#MAX_VALUE}.
   */
  long firstIncomplete() {
    return firstIncomplete;
  }

  private boolean rewrite(HeldSegment segment, boolean keepsReserve) throws IOException {
    segments.rewritingLock().lock();
    try {
      SegmentMap map = segments.map();
      if (!map.effective().contains(segment.id)) {
        return false;
      }
      boolean isDeleted = segment.lacksFile();
      boolean isActive = segment.id.equals(map.last());
      if (keepsReserve
          && !segments.space().has(isActive ? segments.appender().position() : segment.length())) {
        throw new IOException("a copy would use up the disk's reserve, so free some space");
      }
      if (isActive) {
        rollPlan.request(); // a mapped file cannot be replaced
      }
      segment.rewrite(lastSequence.getAsLong(), isActive, () -> endOf(segment.id));
      return isDeleted;
    } finally {
      segments.rewritingLock().unlock();
    }
  }

  private long endOf(SegmentId id) {
    SegmentAppender active = segments.appender();
    long end = active.dataPath().startsWith(store.path(id)) ? active.position() : 0;
    return end == 0 ? Long.MAX_VALUE : end;
  }

  private void follow(SegmentMap map) {
    followed = map;
    List<SegmentId> all = new ArrayList<>(map.effective());
    Collections.reverse(all);
    Map<SegmentId, HeldSegment> former = new HashMap<>();
    held.forEach(segment -> former.put(segment.id, segment));
    segments.created().takeUpTo(map.lastOrdinal(), former);
    held.clear();
    lost = null;
    for (int i = 0; i < all.size(); i++) {
      SegmentId id = all.get(i);
      HeldSegment segment = i < limit ? former.remove(id) : null;
      segment = segment == null && i < limit ? hold(id) : segment;
      if (segment != null) {
        held.add(segment);
      } else if (lost == null && isDeleted(id) && segments.map().effective().contains(id)) {
        lost = id;
      }
    }
    CloseHelper.quietCloseAll(former.values());
  }

  private HeldSegment hold(SegmentId id) {
    try {
      return new HeldSegment(id, store.path(id));
    } catch (IOException | UncheckedIOException | JournalException e) {
      return null; // it was just pruned or deleted, or there is no free descriptor
    }
  }

  private boolean isDeleted(SegmentId id) {
    try {
      SegmentQueues.dataFile(store.path(id));
      return false;
    } catch (NoSuchFileException | JournalException e) {
      return true;
    } catch (IOException | UncheckedIOException e) {
      return false; // a disk error is reported by whoever needs the segment
    }
  }

  /** Returns the newest segment that was deleted while it was not held, or null. */
  Path lost() {
    return lost == null ? null : store.path(lost);
  }

  @Override
  public void close() {
    CloseHelper.quietCloseAll(held);
    held.clear();
  }
}
