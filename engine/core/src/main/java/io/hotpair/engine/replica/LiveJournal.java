package io.hotpair.engine.replica;

import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.snapshot.JournalSource;
import io.hotpair.journal.Journal;

/** A running node's journal and digests, for its snapshotter. Snapshotter's thread. */
record LiveJournal(Journal journal, Node node) implements JournalSource {
  @Override
  public long committed() {
    return node.applied();
  }

  @Override
  public long digest(long sequence) {
    return node.digests().digest(sequence);
  }

  @Override
  public void forceUpTo(long sequence) {
    journal.forceUpTo(sequence);
    node.outputs().force();
  }
}
