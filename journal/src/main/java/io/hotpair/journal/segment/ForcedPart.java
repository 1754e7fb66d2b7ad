package io.hotpair.journal.segment;

import io.hotpair.journal.JournalException;
import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.RecordCheck;
import io.hotpair.journal.record.RecordFields;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Reads the records of a segment that are known to be fsynced. These records are complete, so
 * recovery does not scan them all. Epochs only increase, so recovery finds the epoch boundaries by
 * binary search and then scans the rest of the segment. Not thread-safe.
 */
final class ForcedPart implements AutoCloseable {
  private final Path segment;
  private final SegmentTailer tailer;
  private final long first;

  ForcedPart(Path segment, long firstSequence) throws IOException {
    this.segment = segment;
    tailer = SegmentTailer.open(segment, firstSequence);
    first = firstSequence;
  }

  /** Adds the epochs of all records up to the given record to a table. */
  void addTo(EpochTable epochs, long lastSequence) {
    long lastEpoch = epochOf(lastSequence);
    while (epochs.lastEpoch() < lastEpoch) {
      long low = first;
      long high = lastSequence;
      while (low < high) {
        long middle = (low + high) >>> 1;
        if (epochOf(middle) > epochs.lastEpoch()) {
          high = middle;
        } else {
          low = middle + 1;
        }
      }
      epochs.restore(epochOf(low), low);
    }
    epochs.restoreEnd(lastSequence);
  }

  private long epochOf(long sequence) {
    return at(sequence).epoch();
  }

  private RecordFields at(long sequence) {
    RecordCheck check = tailer.seek(sequence) ? tailer.next() : null;
    if (check != null && check != RecordCheck.OK) {
      throw JournalException.ofDamage(sequence, segment, check.toString(), null);
    }
    if (check == null || tailer.current().fields().sequence() != sequence) {
      throw JournalException.ofDamage(sequence, segment, "the segment ends before it", null);
    }
    return tailer.current().fields();
  }

  /** Returns the position in the data file of the entry that holds a record. */
  long positionOf(long sequence) {
    at(sequence);
    return tailer.position();
  }

  @Override
  public void close() {
    tailer.close();
  }
}
