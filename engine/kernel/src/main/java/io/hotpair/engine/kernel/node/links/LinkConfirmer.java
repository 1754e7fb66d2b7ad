package io.hotpair.engine.kernel.node.links;

import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.model.Lineage;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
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
  private final ReplicaProtocol protocol;
  private final Limit intervalNs;

  /** The position at the journal's end some time ago, until that record is stored. Or null. */
  private Mark awaited;

  /** The last position that is stored, or null. */
  private Mark stored;

  private long storedNs;
  private long dueNs;

  private record Mark(LinkConfirmation confirmation, long clusterId) {}

  LinkConfirmer(
      LinkSubscriber subscriber,
      LinkPosition position,
      Journal journal,
      ReplicaProtocol protocol,
      Limit intervalNs) {
    this.subscriber = subscriber;
    this.position = position;
    this.journal = journal;
    this.protocol = protocol;
    this.intervalNs = intervalNs;
  }

  void onTime(long nowNs) {
    long epoch = journal.epochs().lastEpoch();
    if (awaited != null && awaited.confirmation().targetEpoch() != epoch) {
      awaited = null; // a truncation may have removed its record
    }
    if (awaited != null && isStored(awaited.confirmation().targetSequence())) {
      assert stored == null
              || stored.confirmation().targetSequence() <= awaited.confirmation().targetSequence()
          : "a stored record is never truncated";
      stored = awaited;
      awaited = null;
      storedNs = nowNs;
      dueNs = nowNs;
    }
    if (awaited == null
        && !isCurrent(epoch)
        && (stored == null || intervalNs.isReachedBy(nowNs - storedNs))) {
      long sequence = journal.lastSequence();
      awaited =
          new Mark(
              new LinkConfirmation(position.number(), position.epoch(), epoch, sequence),
              position.clusterId());
    }
    if (stored != null && nowNs - dueNs >= 0 && isOfSource() && confirm(stored.confirmation())) {
      dueNs = nowNs + REPEAT_NS;
    }
  }

  private boolean isStored(long sequence) {
    return sequence <= Math.min(protocol.committed(), protocol.position().fsynced());
  }

  /** The source deletes what is confirmed, so this is the last chance to notice a mistake. */
  private boolean confirm(LinkConfirmation sent) {
    assert isStored(sent.targetSequence()) : "only a committed, fsynced position is confirmed";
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
