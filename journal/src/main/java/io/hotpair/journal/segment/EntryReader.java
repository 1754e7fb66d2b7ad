package io.hotpair.journal.segment;

import io.hotpair.journal.record.BatchReader;
import io.hotpair.journal.record.OutputPackReader;
import io.hotpair.journal.record.OutputRecord;
import io.hotpair.journal.record.PackLayout;
import io.hotpair.journal.record.PackReader;
import io.hotpair.journal.record.RecordCheck;
import io.hotpair.journal.record.RecordFields;
import io.hotpair.journal.record.RecordFlyweight;
import org.agrona.DirectBuffer;

/**
 * Reads the records of one entry of a segment, which is a record or a pack. A record in a pack is
 * encoded only on demand. Not thread-safe.
 */
final class EntryReader {
  private final RecordFlyweight record = new RecordFlyweight();

  /** Null until the first pack. */
  private PackReader pack;

  private boolean isPack;
  private boolean hasUnreadRecord;
  private boolean isEncoded = true;

  /** Verifies an entry, and moves before its first record. A corrupt entry has no records. */
  RecordCheck load(DirectBuffer buffer, int offset, int length) {
    isPack = PackLayout.isPack(buffer, offset, length);
    isEncoded = true;
    if (isPack) {
      pack = PackReader.suiting(buffer, offset, pack);
      return pack.load(buffer, offset, length);
    }
    RecordCheck check = record.wrap(buffer, offset, length).verify();
    hasUnreadRecord = check == RecordCheck.OK;
    return check;
  }

  /** Returns the number of unread records, as the entry states it. */
  int remaining() {
    if (isPack) {
      return pack.remaining();
    }
    return hasUnreadRecord ? 1 : 0;
  }

  /** Returns the sequence number of the first record. Call this directly after {@link #load}. */
  long firstSequence() {
    return isPack ? pack.sequence() + 1 : record.sequence();
  }

  /** Skips the records of a pack that precede the given one. */
  void skipTo(long sequence) {
    if (isPack) {
      pack.skipTo(sequence);
    }
  }

  /** Moves to the next record. Returns false if there is none, or the pack is malformed. */
  boolean next() {
    if (isPack) {
      isEncoded = false;
      return pack.next();
    }
    boolean isThere = hasUnreadRecord;
    hasUnreadRecord = false;
    return isThere;
  }

  /** Discards the unread records. */
  void clear() {
    hasUnreadRecord = false;
    if (isPack) {
      pack.clear();
    }
  }

  long sequence() {
    return isPack ? pack.sequence() : record.sequence();
  }

  OutputRecord output(OutputRecord spare) {
    return isPack && pack instanceof OutputPackReader outputs
        ? outputs.output()
        : spare.wrap(record().buffer(), 0, record.length());
  }

  RecordFields fields() {
    return isPack && pack instanceof BatchReader batch ? batch : record();
  }

  RecordFlyweight record() {
    if (!isEncoded) {
      record.wrap(pack.record(), 0, pack.recordLength());
      isEncoded = true;
    }
    return record;
  }
}
