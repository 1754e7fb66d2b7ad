package io.hotpair.journal.scan;

import java.nio.file.Path;

/**
 * Describes one segment of a journal. Truncated records are excluded, except in {@code cutRecords}.
 *
 * @param path the segment's directory.
 * @param previousEpoch the epoch of the record that precedes the segment, or 0 if there is none.
 * @param firstEpoch the epoch of the first record, or {@code previousEpoch} if the segment is
 *     empty.
 * @param lastEpoch the epoch of the last record, or {@code previousEpoch} if the segment is empty.
 * @param firstSequence the sequence number of the first record.
 * @param lastSequence the sequence number of the last record, or {@code firstSequence - 1} if the
 *     segment is empty.
 * @param cutRecords the number of truncated records that are still in the file. A later segment
 *     overrides them.
 * @param isSuperseded true if none of the records is still part of the journal, so the node may
 *     remove the segment.
 * @param firstTimestampNs the first record's timestamp in nanoseconds since 1970-01-01T00:00Z, or 0
 *     if the segment is empty.
 * @param lastTimestampNs the last record's timestamp, or 0 if the segment is empty.
 * @param damage a description of the first corruption, or an empty string if the segment is intact.
 */
public record SegmentReport(
    Path path,
    long previousEpoch,
    long firstEpoch,
    long lastEpoch,
    long firstSequence,
    long lastSequence,
    long cutRecords,
    boolean isSuperseded,
    long firstTimestampNs,
    long lastTimestampNs,
    String damage) {

  /** Returns the number of records in the segment, excluding truncated records. */
  public long records() {
    return lastSequence - firstSequence + 1;
  }
}
