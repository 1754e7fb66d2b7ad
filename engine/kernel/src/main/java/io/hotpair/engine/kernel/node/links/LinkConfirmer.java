package io.hotpair.engine.kernel.node.links;

import io.hotpair.engine.kernel.model.Lineage;
import io.hotpair.engine.kernel.node.ring.LinkPosition;
import io.hotpair.engine.kernel.outputs.LinkConfirmation;
import io.hotpair.journal.Journal;
import java.util.concurrent.TimeUnit;

/**
 * Tells a link's source which outputs it may delete: those whose records are committed, and are
 * fsynced on this member (K2). Used on the sequencing thread.
 */
final class LinkConfirmer {
  private static final long REPEAT_NS = TimeUnit.SECONDS.toNanos(1);

  private final LinkSubscriber subscriber;
  private final LinkPosition position;
  private final Journal journal;
  private final JournalSync sync;

  /** The position at the journal's end some time ago, until that record is stored. Or null. */
  private Mark awaited;

  /** The last position that is stored, or null. */
  private Mark stored;

  private long dueNs;

  private record Mark(LinkConfirmation confirmation, long clusterId) {}

  LinkConfirmer(
      LinkSubscriber subscriber, LinkPosition position, Journal journal, JournalSync sync) {
    this.subscriber = subscriber;
    this.position = position;
    this.journal = journal;
    this.sync = sync;
  }

  void onTime(long nowNs) {
    long epoch = journal.epochs().lastEpoch();
    if (awaited != null && awaited.confirmation().targetEpoch() != epoch) {
      awaited = null; // a truncation may have removed its record
    }
    if (awaited != null && sync.isStored(awaited.confirmation().targetSequence())) {
      assert stored == null
              || stored.confirmation().targetSequence() <= awaited.confirmation().targetSequence()
          : "a stored record is never truncated";
      stored = awaited;
      awaited = null;
      dueNs = nowNs;
    }
    if (awaited == null && !isCurrent(epoch)) {
      long sequence = journal.lastSequence();
      awaited =
          new Mark(
              new LinkConfirmation(position.number(), position.epoch(), epoch, sequence),
              position.clusterId());
      sync.request(sequence);
    }
    if (stored != null && nowNs - dueNs >= 0 && isOfSource() && confirm(stored.confirmation())) {
      dueNs = nowNs + REPEAT_NS;
    }
  }

  /** The source deletes what is confirmed, so this is the last chance to notice a mistake. */
  private boolean confirm(LinkConfirmation sent) {
    assert sync.isStored(sent.targetSequence()) : "only a committed, fsynced position is confirmed";
    assert sent.targetSequence() <= journal.lastSequence()
            && journal.epochs().epochOf(sent.targetSequence()) == sent.targetEpoch()
        : "a confirmed record is of this journal's history";
    return subscriber.confirm(sent);
  }

  private boolean isCurrent(long epoch) {
    return stored != null
        && stored.confirmation().number() == position.number()
        && stored.confirmation().epoch() == position.epoch()
        && stored.confirmation().targetEpoch() == epoch
        && stored.clusterId() == position.clusterId();
  }

  /** A cluster that was created from scratch uses the same numbers and epochs again. */
  private boolean isOfSource() {
    return stored.clusterId() == 0
        || Lineage.of(stored.clusterId()) == Lineage.of(subscriber.clusterId());
  }
}
