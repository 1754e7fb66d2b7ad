package io.hotpair.journal.writer;

/**
 * The range of records in a segment, and the segment's size.
 *
 * @param firstSequence the sequence number of the first record.
 * @param lastSequence the sequence number of the last record, or {@code firstSequence - 1} if the
 *     segment is empty.
 * @param bytes the total length of the segment's files. The files are sparse, so they may use less
 *     disk space.
 */
public record SegmentUsage(long firstSequence, long lastSequence, long bytes) {}
