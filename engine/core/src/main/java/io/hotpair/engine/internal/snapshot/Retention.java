package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.model.RulesFeature;
import io.hotpair.engine.kernel.state.SnapshotException;
import io.hotpair.journal.writer.SegmentedJournal;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds what neither a restart nor a joining replica needs: all but the newest few snapshots, and
 * the journal up to the oldest of those. It deletes that, or leaves it to a {@link JournalHistory}.
 *
 * <p>A snapshot from the primary does not count while it is ahead of the journal. Until that
 * snapshot is installed, crash recovery needs the older files. Use this class from a single
 * background thread.
 */
public final class Retention {
  /** The value of {@code heldFrom} that disables journal pruning. */
  public static final long KEEP_ALL = 1;

  private final SnapshotStore store;
  private final SegmentedJournal journal;
  private final int keep;
  private final LongSupplier heldFrom;
  private final Pacer pacer;
  private final SnapshotEvents events;
  private @Nullable JournalHistory history;
  private long verifiedSequence;

  /**
   * Creates the retention policy.
   *
   * @param keep the number of snapshots to keep; the journal is not pruned until that many exist
   * @param heldFrom a supplier of the sequence of the first record that a joining replica still
   *     needs
   */
  public Retention(
      SnapshotStore store,
      SegmentedJournal journal,
      int keep,
      LongSupplier heldFrom,
      Pacer pacer,
      SnapshotEvents events) {
    this.store = store;
    this.journal = journal;
    this.keep = keep;
    this.heldFrom = heldFrom;
    this.pacer = pacer;
    this.events = events;
  }

  /** Keeps what is no longer needed while it fits the budget (E3). */
  public void keepWithin(HistoryBudget budget) {
    history = new JournalHistory(store, journal, budget);
  }

  /**
   * Deletes the snapshots and journal records that are no longer needed.
   *
   * @return true if some records were kept only for a joining replica, so the caller should retry
   *     later
   */
  public boolean run() {
    List<SnapshotStore.Entry> entries = entries();
    if (entries.size() < keep) {
      return false;
    }
    SnapshotStore.Entry oldest = entries.get(keep - 1);
    if (oldest.sequence() > verifiedSequence && !verify(oldest)) {
      // Without the last snapshot that the journal continues, nothing would reveal the corruption.
      long needed = journal.firstSequence() - 1;
      if (needed == 0
          || entries.stream().anyMatch(it -> !it.equals(oldest) && it.sequence() >= needed)) {
        store.delete(oldest);
      }
      return false;
    }
    List<SnapshotStore.Entry> older = entries.subList(keep, entries.size());
    long first = journal.firstSequence();
    long needed = heldFrom.getAsLong();
    if (history == null) {
      older.forEach(store::delete);
      journal.prune(Math.min(oldest.sequence(), needed - 1));
    } else {
      history.trim(older, Math.min(oldest.sequence(), needed - 1));
    }
    if (journal.firstSequence() != first) {
      events.onPruned(journal.firstSequence());
    }
    return history == null && needed > KEEP_ALL && needed <= oldest.sequence();
  }

  /**
   * Deletes the history's snapshots, oldest first, until another snapshot fits. A history that has
   * filled the disk would otherwise prevent the proof that its pruning needs. This needs no proof,
   * because the journal still leads to each deleted snapshot.
   */
  void makeRoom() {
    long bytes = store.newest().length();
    if (history == null || store.hasSpace(bytes)) {
      return;
    }
    List<SnapshotStore.Entry> entries = entries();
    for (int i = entries.size() - 1; i >= keep && !store.hasSpace(bytes); i--) {
      if (store.isDispensable(entries.get(i), entries, journal.firstSequence())) {
        store.delete(entries.get(i));
      }
    }
  }

  private List<SnapshotStore.Entry> entries() {
    long last = journal.lastSequence();
    return store.list().stream().filter(entry -> entry.sequence() <= last).toList();
  }

  /**
   * Returns the newest snapshot, if {@link #run} could delete something and that snapshot can be
   * checked by replaying the journal up to it. Otherwise returns null.
   */
  SnapshotFile snapshotToProve() {
    List<SnapshotStore.Entry> entries = entries();
    boolean couldDelete =
        entries.size() > keep
            || (entries.size() == keep
                && journal.usage().get(0).lastSequence() <= entries.get(keep - 1).sequence());
    if (!couldDelete || !store.isDispensable(entries.get(0), entries, journal.firstSequence())) {
      return null;
    }
    SnapshotFile newest = store.verify(entries.get(0).path(), pacer);
    return RulesFeature.BUFFERS_ARE_CLEAN.isIn(newest.rules()) ? newest : null;
  }

  /** Stores the verdict of a failed proof, and moves its snapshots out of the way. */
  void rejectSuspects() {
    try {
      store.openProof.save();
    } finally {
      store.rejectSuspects(journal.firstSequence(), it -> it.sequence() <= journal.lastSequence());
    }
  }

  /**
   * Verifies the oldest retained snapshot before the journal is pruned up to it. After pruning, the
   * earlier records can no longer be replayed. Returns false if verification fails.
   */
  private boolean verify(SnapshotStore.Entry oldest) {
    try {
      verifiedSequence = store.verify(oldest.path(), pacer).sequence();
      return true;
    } catch (SnapshotException e) {
      events.onSkipped(oldest.path(), e.getMessage());
      return false;
    }
  }
}
