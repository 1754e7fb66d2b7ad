package io.hotpair.engine.kernel.node.links;

import io.hotpair.journal.Journal;
import java.util.function.LongSupplier;

/** Fsyncs committed records in the background, so that links can confirm their outputs (K2). */
final class JournalSync {
  private final Journal journal;
  private final LongSupplier applied;
  private volatile long requested;
  private volatile long stored;

  /**
   * {@code applied} must be thread-safe. An applied record is committed, and is never truncated.
   */
  JournalSync(Journal journal, LongSupplier applied) {
    this.journal = journal;
    this.applied = applied;
  }

  void request(long sequence) {
    requested = sequence;
  }

  boolean isStored(long sequence) {
    return sequence <= stored;
  }

  /** Call this on one background thread. */
  void run() {
    long sequence = applied.getAsLong();
    if (requested > stored && sequence > stored) {
      assert sequence <= journal.lastSequence() : "an applied record is in the journal";
      journal.forceUpTo(sequence);
      stored = sequence;
    }
  }
}
