package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.model.StoredDigest;
import io.hotpair.engine.kernel.state.ReplicatedState;
import io.hotpair.journal.Journal;
import java.util.Comparator;
import java.util.List;

/**
 * Compares a replay with the digests that this node stored when it first applied the same records
 * (S9). A digest covers all earlier answers and outputs. A digest of another history is passed
 * over, because a false alarm would stop every node.
 *
 * <p>The check is <i>pending</i> while the node's own journal has a stored digest that the replay
 * has not reached. Until then the node does not serve, replaces no output, and stores neither a
 * snapshot nor a digest. Used on the apply thread unless a method states otherwise.
 */
public final class ReplayCheck {
  private static final long NEVER = Long.MAX_VALUE;

  private final ReplicatedState state;
  private final Journal journal;

  /** Sorted by sequence. Empty once the replay has passed them all. */
  private volatile List<StoredDigest> stored = List.of();

  private int index;
  private long matchedTo;

  /** The record at which an earlier launch of this build has differed, or 0. */
  private long differedAt;

  /** Whether this launch has started beyond that record, from a snapshot of the primary. */
  private volatile boolean hasEscaped;

  /** The record of the next stored digest. It stays at a digest that differs. */
  private volatile long next = NEVER;

  /** The last record in the node's own journal that has a stored digest, or 0. */
  private volatile long last;

  ReplayCheck(ReplicatedState state, Journal journal) {
    this.state = state;
    this.journal = journal;
  }

  /**
   * Sets the stored digests. Those beyond the journal count if the primary sends the same records
   * again. Call this before the node's threads start.
   */
  void expect(List<StoredDigest> digests, long differedAt, long applied) {
    stored =
        digests.stream()
            .filter(digest -> digest.hasHistory() && digest.sequence() > applied)
            .sorted(Comparator.comparingLong(StoredDigest::sequence))
            .toList();
    last = lastInJournal(NEVER);
    matchedTo = applied;
    this.differedAt = differedAt;
    hasEscaped = differedAt != 0 && applied >= differedAt;
    advancePast(applied);
  }

  /** Stops waiting for records that are gone. Call this on the sequencing thread. */
  void onJournalTruncated() {
    if (last > journal.lastSequence()) {
      last = lastInJournal(last);
    }
  }

  private long lastInJournal(long limit) {
    List<StoredDigest> digests = stored;
    for (int i = digests.size() - 1; i >= 0; i--) {
      StoredDigest digest = digests.get(i);
      if (digest.sequence() <= limit && digest.isIn(journal.epochs())) {
        return digest.sequence();
      }
    }
    return 0;
  }

  /**
   * Passes over the digests up to a snapshot, whose records this process does not replay.
   *
   * @param applied the last record before the snapshot replaced the state
   * @throws ReplayMismatchException if a build that has differed would escape its comparison (S10)
   */
  void onRestored(long applied, long sequence) {
    if (applied < differedAt) {
      throw ReplayMismatchException.ofEarlierLaunch(matchedTo, differedAt);
    }
    matchedTo = sequence;
    advancePast(sequence);
  }

  /**
   * Stops a build that has differed, and that an earlier launch has moved beyond its comparison.
   *
   * @throws ReplayMismatchException in that case (S10)
   */
  void requireComparable() {
    if (hasEscaped) {
      throw ReplayMismatchException.ofEarlierLaunch(differedAt - 1, differedAt);
    }
  }

  private void advancePast(long sequence) {
    while (index < stored.size() && stored.get(index).sequence() <= sequence) {
      index++;
    }
    if (index < stored.size()) {
      next = stored.get(index).sequence();
    } else {
      next = NEVER;
      stored = List.of();
    }
  }

  boolean isDue(long sequence) {
    return sequence == next;
  }

  /**
   * Compares the state after a record for which {@link #isDue} is true.
   *
   * @throws ReplayMismatchException if a digest of the same history differs
   */
  void compare(long epoch, long sequence, long timestampNs) {
    int history = StoredDigest.historyOf(sequence, timestampNs, journal.skips());
    for (int i = index; i < stored.size() && stored.get(i).sequence() == sequence; i++) {
      StoredDigest own = stored.get(i);
      if (own.epoch() == epoch && own.history() == history) {
        long replayed = state.digest();
        if (replayed != own.digest()) {
          throw new ReplayMismatchException(matchedTo, sequence, own.digest(), replayed);
        }
        matchedTo = sequence;
      }
    }
    advancePast(sequence);
  }

  /** Returns whether the replay has not been confirmed yet, or has differed. Thread-safe. */
  public boolean isPending() {
    return hasEscaped || next <= last;
  }

  /** Returns the last record whose outputs may replace logged ones. */
  public long confirmedTo() {
    return isPending() ? matchedTo : NEVER;
  }
}
