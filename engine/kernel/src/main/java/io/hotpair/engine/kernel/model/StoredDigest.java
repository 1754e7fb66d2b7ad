package io.hotpair.engine.kernel.model;

import io.hotpair.journal.record.EpochTable;
import io.hotpair.journal.record.SkipTable;

/**
 * A node's digest after a record, with what identifies the history that led to it (S9).
 *
 * @param epoch the record's epoch, or 0 if the history is unknown. Only audits use such a digest.
 * @param history the result of {@link #historyOf}
 */
public record StoredDigest(long sequence, long digest, long epoch, int history) {
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  /** Returns a digest that no replay is compared with. */
  public static StoredDigest ofUnknownHistory(long sequence, long digest) {
    return new StoredDigest(sequence, digest, 0, 0);
  }

  /**
   * Hashes a record's timestamp and the skips up to that record. Equal journals can have different
   * skips (R4), and a new cluster in a partly emptied directory has the same epochs again. Stored
   * digests depend on this hash, so it must not change.
   */
  public static int historyOf(long sequence, long timestampNs, SkipTable skips) {
    long hash = add(0, timestampNs);
    for (SkipTable.Skip skip : skips.rows()) {
      if (skip.sequence() <= sequence) {
        hash = add(add(add(hash, skip.epoch()), skip.sequence()), skip.call());
      }
    }
    return (int) hash;
  }

  private static long add(long hash, long value) {
    long product = (hash ^ value) * MULTIPLIER;
    return product ^ (product >>> Integer.SIZE);
  }

  public boolean hasHistory() {
    return epoch > 0;
  }

  /** Returns whether a journal contains this digest's record. */
  public boolean isIn(EpochTable journal) {
    return sequence <= journal.lastSequence() && journal.epochOf(sequence) == epoch;
  }
}
