package io.hotpair.engine.internal.snapshot;

import io.hotpair.engine.kernel.model.RuleVersions;
import io.hotpair.journal.Journal;

/**
 * Gives a {@link Snapshotter} the journal to replay and the live digests to compare against. Called
 * on the snapshot thread.
 */
public interface JournalSource {
  /** Indicates that a digest is unknown. */
  long NO_DIGEST = 0;

  /** Returns the journal. Callers may use only its thread-safe methods. */
  Journal journal();

  /**
   * Returns the sequence number of the last record known to be committed, or 0 if there is none.
   */
  long committed();

  /**
   * Returns the live state's digest after the given record, or {@link #NO_DIGEST} if that digest is
   * unknown or no longer retained.
   */
  long digest(long sequence);

  /**
   * Asks the live state for a {@link #digest} at or after a committed record. The default is for a
   * journal without a live state.
   *
   * @return the sequence of that digest, or a lower number if the caller must ask again
   */
  default long requestDigest(long from) {
    return from;
  }

  /** Returns the rules version that is active in the live state. */
  RuleVersions rules();

  /** Fsyncs the journal up to the given record. */
  void forceUpTo(long sequence);
}
