package io.hotpair.journal;

import java.util.concurrent.atomic.AtomicReference;

/**
 * Remembers the newest record that a cursor has found corrupt. Any older corrupt record is pruned
 * before this record. Thread-safe.
 */
public final class CorruptRecord {
  private record Found(JournalException error, long sequence) {}

  private final AtomicReference<Found> newest = new AtomicReference<>();

  public void add(JournalException error, long sequence) {
    newest.updateAndGet(
        known -> known == null || known.sequence() < sequence ? new Found(error, sequence) : known);
  }

  public void onTruncated(long lastSequence) {
    newest.updateAndGet(known -> known != null && known.sequence() > lastSequence ? null : known);
  }

  /** Returns the error if the journal has not pruned the record, otherwise null. */
  public JournalException within(Journal journal) {
    Found known = newest.get();
    return known == null || known.sequence() < journal.firstSequence() ? null : known.error();
  }
}
