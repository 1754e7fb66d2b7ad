package io.hotpair.engine.internal.storage;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.record.RecordFlyweight;
import io.hotpair.journal.writer.ChronicleJournal;
import io.hotpair.journal.writer.SegmentUsage;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Keeps the output log within its size and age limits, by deleting whole segments. Each segment
 * covers only a small part of either limit. Use this class on one background thread.
 */
final class OutputRetention {
  private static final int SEGMENTS_PER_LIMIT = 8;
  private static final long MAX_SEGMENT_RECORDS = 500_000;
  private static final long MAX_SEGMENT_BYTES = 256 << 20;

  /**
   * The minimum block size of the output log. A block must be four times as long as the longest
   * record, which contains 64 KiB of output.
   */
  private static final long MIN_BLOCK_BYTES = 512 << 10;

  private static final long MAX_BLOCK_BYTES = 8 << 20;
  private static final long CHECK_INTERVAL_MS = 10_000;

  private final long maxBytes;
  private final long maxAgeMs;
  private final long segmentBytes;
  private long checkedBytes;
  private long checkedAtMs;

  /**
   * The first position of the active segment, and the time at which the segment was first seen with
   * an output.
   */
  private long activeFirst;

  private long activeSinceMs;

  /** The position whose timestamp was read last, and that timestamp. */
  private long datedPosition;

  private long datedMs;

  OutputRetention(Settings settings) {
    maxBytes = settings.getLong(Setting.OUTPUT_LOG_BYTES);
    maxAgeMs = TimeUnit.HOURS.toMillis(settings.getLong(Setting.OUTPUT_LOG_HOURS));
    segmentBytes = Math.min(maxBytes / SEGMENTS_PER_LIMIT, MAX_SEGMENT_BYTES);
  }

  /** Sets the sizes of the log's segments. */
  ChronicleJournal.Context configure(ChronicleJournal.Context log) {
    // A file grows by whole blocks, so a block must be small compared with a segment.
    long blockBytes = Math.max(MIN_BLOCK_BYTES, Math.min(segmentBytes / 4, MAX_BLOCK_BYTES));
    return log.blockBytes((int) Long.highestOneBit(blockBytes))
        .segmentMaxRecords(MAX_SEGMENT_RECORDS)
        .segmentTargetBytes(segmentBytes);
  }

  /**
   * Returns whether the log has grown enough, or enough time has passed, for another {@link #run}.
   */
  boolean isDue(ChronicleJournal log, long nowMs) {
    return log.appendedBytes() - checkedBytes >= segmentBytes / 4
        || Math.abs(nowMs - checkedAtMs) >= CHECK_INTERVAL_MS; // the clock may be set back
  }

  /**
   * Deletes the segments that exceed a limit.
   *
   * @param heldFrom the first position that a link still needs. It is kept regardless of the
   *     limits.
   * @param nowMs the wall-clock time.
   */
  void run(ChronicleJournal log, long heldFrom, long nowMs) {
    checkedBytes = log.appendedBytes();
    checkedAtMs = nowMs;
    log.prune(0); // retries a deletion that failed
    List<SegmentUsage> segments = log.usage();
    int active = segments.size() - 1;
    rollIfOld(log, segments.get(active), nowMs);
    // Leave room for the preallocated next segment, and for what is appended until the next run.
    long bytes = segmentBytes + segments.stream().mapToLong(SegmentUsage::bytes).sum();
    for (int i = 0; i < active && segments.get(i).lastSequence() < heldFrom; i++) {
      SegmentUsage segment = segments.get(i);
      // Right after a roll the active segment is empty, and subscribers still read the one before.
      boolean isOverSize = bytes > maxBytes && i < active - 1;
      if (!isOverSize && nowMs - timeMs(log, segment.lastSequence()) <= maxAgeMs) {
        break;
      }
      bytes -= segment.bytes();
      log.prune(segment.lastSequence());
    }
  }

  /**
   * Rolls an old active segment. A service with few outputs would otherwise take years to fill a
   * segment.
   */
  private void rollIfOld(ChronicleJournal log, SegmentUsage active, long nowMs) {
    if (active.lastSequence() < active.firstSequence()) {
      return;
    }
    if (active.firstSequence() != activeFirst) {
      activeFirst = active.firstSequence();
      activeSinceMs = nowMs;
    } else if (nowMs - activeSinceMs >= maxAgeMs / SEGMENTS_PER_LIMIT) {
      log.rollSoon();
    }
  }

  private long timeMs(ChronicleJournal log, long position) {
    if (position != datedPosition) {
      try (JournalCursor cursor = log.cursor(position)) {
        if (!cursor.next()) {
          return Long.MAX_VALUE; // the log was truncated just now
        }
        RecordFlyweight record = new RecordFlyweight();
        record.wrap(cursor.buffer(), cursor.offset(), cursor.length());
        datedMs = TimeUnit.NANOSECONDS.toMillis(record.timestampNs());
        datedPosition = position;
      }
    }
    return datedMs;
  }
}
