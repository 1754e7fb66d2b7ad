package io.hotpair.engine.internal.snapshot;

import io.hotpair.journal.Journal;

/**
 * The journal that a snapshotter replays, and what is known of the live state that it is held
 * against. Snapshotter's thread.
 */
public interface JournalSource {
  /** In place of a digest that is not known. */
  long NO_DIGEST = 0;

  /** The journal, of which only what any thread may call is used. */
  Journal journal();

  /** Up to which record everything is known to be committed; 0 for none. */
  long committed();

  /** The live node's digest after a record; {@link #NO_DIGEST} if it is not known, or no longer. */
  long digest(long sequence);

  /** Forces the journal up to a record. */
  void forceUpTo(long sequence);
}
