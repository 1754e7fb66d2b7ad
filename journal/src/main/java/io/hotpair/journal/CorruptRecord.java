package io.hotpair.journal;

import java.util.concurrent.atomic.AtomicReference;

/**
 * The newest record that a cursor has found corrupt, which is the last to be pruned. Any thread.
 */
final class CorruptRecord {
  private record Found(JournalException error, long sequence) {}

  private final AtomicReference<Found> newest = new AtomicReference<>();

  void add(JournalException error, long sequence) {
    newest.updateAndGet(
        known -> known == null || known.sequence() < sequence ? new Found(error, sequence) : known);
  }

  void onTruncated(long lastSequence) {
    newest.updateAndGet(known -> known != null && known.sequence() > lastSequence ? null : known);
  }

  /** Returns the error if the journal has not pruned the record, otherwise null. */
  JournalException within(Journal journal) {
    Found known = newest.get();
    return known == null || known.sequence() < journal.firstSequence() ? null : known.error();
  }
}
