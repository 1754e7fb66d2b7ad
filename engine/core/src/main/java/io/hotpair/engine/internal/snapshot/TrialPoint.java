package io.hotpair.engine.internal.snapshot;

import io.hotpair.journal.Journal;
import io.hotpair.journal.JournalCursor;
import io.hotpair.journal.sbe.RecordKind;

/** Chooses the record after which a {@link SnapshotProof} writes its trial. */
final class TrialPoint {
  private TrialPoint() {}

  /**
   * Returns the middle of a range, or an earlier record if no operation follows the middle. Without
   * a digest, only the answers to operations show what a restored instance lacks.
   */
  static long between(long start, long goal, Journal journal, Pacer pacer) {
    long end = goal;
    long middle = start + (end - start) / 2;
    while (middle > start && !hasOperation(middle, end, journal, pacer)) {
      end = middle;
      middle = start + (end - start) / 2;
    }
    return middle;
  }

  private static boolean hasOperation(long after, long end, Journal journal, Pacer pacer) {
    try (JournalCursor cursor = journal.cursor(after + 1)) {
      while (cursor.next() && cursor.sequence() <= end) {
        if (cursor.fields().kind() == RecordKind.OPERATION) {
          return true;
        }
        pacer.onWork();
      }
    }
    return false;
  }
}
