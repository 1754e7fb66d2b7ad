package io.hotpair.journal;

/**
 * The records that a segment holds, and its size.
 *
 * @param firstSequence sequence of its first record.
 * @param lastSequence sequence of its last record; {@code firstSequence - 1} if it is empty.
 * @param bytes total length of its files. They are sparse, so they may take less disk space.
 */
public record SegmentUsage(long firstSequence, long lastSequence, long bytes) {}
