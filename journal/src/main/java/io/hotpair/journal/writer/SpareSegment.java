package io.hotpair.journal.writer;

import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.segment.SegmentAppender;
import io.hotpair.journal.segment.SegmentHeader;
import io.hotpair.journal.segment.SegmentId;

/**
 * A segment that was created, fsynced and opened in advance, under a temporary name. The spare fits
 * if the journal reaches its first record without an epoch change or a truncation. Otherwise the
 * spare is replaced, or gets a new header.
 *
 * @param id the name that the segment will get.
 * @param header the header that the segment contains.
 * @param appender an open appender. Opening an appender takes much longer than the rename.
 */
record SpareSegment(SegmentId id, SegmentHeader header, SegmentAppender appender) {
  boolean fits(SegmentId wanted, EpochTable epochs) {
    return id.equals(wanted) && header.epochs().isSameAs(epochs);
  }
}
