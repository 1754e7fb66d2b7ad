package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.internal.snapshot.HistoryBudget.Part;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.journal.writer.SegmentUsage;
import io.hotpair.journal.writer.SegmentedJournal;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the records and snapshots that no restart needs, as far as the {@link HistoryBudget} allows
 * (E3). The snapshots are only starting points for replays, so few of them stay. Used on the
 * snapshot thread.
 */
final class JournalHistory {
  /** Keeps the snapshots of a large state from displacing the records. */
  private static final int RECORD_BYTES_PER_SNAPSHOT_BYTE = 4;

  private final SnapshotStore store;
  private final SegmentedJournal journal;
  private final HistoryBudget budget;
  private final Limit maxSnapshots;

  JournalHistory(SnapshotStore store, SegmentedJournal journal, HistoryBudget budget) {
    this.store = store;
    this.journal = journal;
    this.budget = budget;
    maxSnapshots = store.capacities.get(Capacity.HISTORY_SNAPSHOTS);
  }

  /**
   * Deletes what exceeds the budget.
   *
   * @param older the snapshots that no restart needs, newest first.
   * @param upTo the last record that nothing needs.
   */
  void trim(List<SnapshotStore.Entry> older, long upTo) {
    journal.prune(0); // retries a deletion that failed
    List<SegmentUsage> segments = journal.usage();
    long recordBytes = segments.stream().mapToLong(SegmentUsage::bytes).sum();
    List<SnapshotStore.Entry> kept = thin(older.reversed(), segments, recordBytes);
    long snapshotBytes = store.list().stream().mapToLong(this::length).sum();
    for (SegmentUsage segment : segments) {
      boolean mayGo =
          !segment.equals(segments.getLast())
              && segment.lastSequence() <= upTo
              && budget.isEnough(recordBytes - segment.bytes());
      long offer = mayGo ? segment.lastSequence() : HistoryBudget.NOTHING;
      if (!budget.mustDelete(Part.JOURNAL, recordBytes + snapshotBytes, offer)) {
        return;
      }
      journal.prune(segment.lastSequence());
      recordBytes -= segment.bytes();
      while (!kept.isEmpty() && kept.getFirst().sequence() < segment.lastSequence()) {
        snapshotBytes -= length(kept.getFirst());
        store.delete(kept.removeFirst());
      }
    }
  }

  /**
   * Deletes the snapshots that the journal does not continue, or that closely follow another
   * starting point. Returns the rest, oldest first.
   */
  private List<SnapshotStore.Entry> thin(
      List<SnapshotStore.Entry> oldestFirst, List<SegmentUsage> segments, long recordBytes) {
    List<SnapshotStore.Entry> kept = new ArrayList<>();
    long first = segments.getFirst().firstSequence();
    long spacing = recordBytes / maxSnapshots.value();
    boolean hasStart = first == 1;
    long bytesSinceStart = 0;
    int segment = 0;
    for (SnapshotStore.Entry snapshot : oldestFirst) {
      for (;
          segment < segments.size() - 1
              && segments.get(segment).lastSequence() <= snapshot.sequence();
          segment++) {
        bytesSinceStart += segments.get(segment).bytes();
      }
      boolean isFar = bytesSinceStart > RECORD_BYTES_PER_SNAPSHOT_BYTE * length(snapshot);
      if (isFar && bytesSinceStart <= spacing) {
        maxSnapshots.onReached();
        isFar = false;
      }
      if (snapshot.sequence() + 1 >= first && (isFar || !hasStart)) {
        kept.add(snapshot);
        hasStart = true;
        bytesSinceStart = 0;
      } else {
        store.delete(snapshot);
      }
    }
    return kept;
  }

  private long length(SnapshotStore.Entry snapshot) {
    return store.disk().length(snapshot.path());
  }
}
