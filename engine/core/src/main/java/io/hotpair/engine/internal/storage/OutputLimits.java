package io.hotpair.engine.internal.storage;

import io.hotpair.engine.config.Setting;
import io.hotpair.engine.config.Settings;
import io.hotpair.journal.writer.ChronicleJournal;
import java.util.concurrent.TimeUnit;

/**
 * The size and age limits of an output log. Each segment covers only a small part of either limit.
 *
 * @param isHistory whether the log also shares the free space with the journal (E3).
 */
public record OutputLimits(long maxBytes, long maxAgeMs, boolean isHistory) {
  /** A limit that is never reached, and to which sizes can be added. */
  public static final long NONE = 1L << 50;

  private static final int SEGMENTS_PER_LIMIT = 8;
  private static final long MAX_SEGMENT_RECORDS = 500_000;
  private static final long MAX_SEGMENT_BYTES = 256 << 20;

  /**
   * The minimum block size of the output log. A block must be four times as long as the longest
   * record, which contains 64 KiB of output.
   */
  private static final long MIN_BLOCK_BYTES = 512 << 10;

  private static final long MAX_BLOCK_BYTES = 8 << 20;

  static OutputLimits of(Settings settings) {
    long ownBytes = settings.getLong(Setting.OUTPUT_LOG_BYTES);
    return new OutputLimits(
        orNone(ownBytes == 0 ? settings.getLong(Setting.RETENTION_BYTES) : ownBytes),
        orNone(TimeUnit.HOURS.toMillis(settings.getLong(Setting.OUTPUT_LOG_HOURS))),
        ownBytes == 0);
  }

  private static long orNone(long limit) {
    return limit == 0 ? NONE : limit;
  }

  public long segmentBytes() {
    return Math.min(maxBytes / SEGMENTS_PER_LIMIT, MAX_SEGMENT_BYTES);
  }

  long segmentAgeMs() {
    return maxAgeMs / SEGMENTS_PER_LIMIT;
  }

  /** Sets the sizes of the log's segments. */
  ChronicleJournal.Context configure(ChronicleJournal.Context log) {
    // A file grows by whole blocks, so a block must be small compared with a segment.
    long blockBytes = Math.max(MIN_BLOCK_BYTES, Math.min(segmentBytes() / 4, MAX_BLOCK_BYTES));
    return log.blockBytes((int) Long.highestOneBit(blockBytes))
        .segmentMaxRecords(MAX_SEGMENT_RECORDS)
        .segmentTargetBytes(segmentBytes());
  }
}
