package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.Invariants;
import io.hotpair.engine.kernel.model.Limit;
import io.hotpair.engine.kernel.model.SessionIds;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.ports.NodePorts;
import io.hotpair.engine.kernel.node.ports.StageObserver;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.RingSlot;
import io.hotpair.engine.kernel.node.ring.SlotState;
import io.hotpair.journal.Journal;

/**
 * Releases committed records to the apply stage (P5), and rolls back truncated records. Runs on the
 * sequencing thread.
 */
final class CommitStage {

  private final SequencedState sequenced;
  private final OperationRing ring;
  private final ReplicaProtocol protocol;
  private final Journal journal;
  private final StageObserver observer;
  private final Limit perCycle;
  private long position;

  CommitStage(
      OperationRing ring, ReplicaProtocol protocol, SequencedState sequenced, NodePorts ports) {
    this.ring = ring;
    this.protocol = protocol;
    this.sequenced = sequenced;
    journal = ports.journal();
    perCycle = ring.capacities().get(Capacity.COMMITS_PER_CYCLE);
    observer = ports.events().stages();
    position = ring.committed().get();
  }

  /** Advances the ring's commit position past all slots that may be applied. */
  int poll() {
    long journaled = position + perCycle.cap(ring.journaled().get() - position);
    long committed = protocol.committed();
    long first = position;
    while (position < journaled) {
      RingSlot slot = ring.slot(position + 1);
      if (slot.isJournaledBeyond(committed)) {
        position = Math.max(position, slot.firstPosition() + committed - slot.sequence());
        break;
      }
      position = slot.lastPosition();
    }
    assert position <= ring.journaled().get() : "only a journaled slot commits";
    if (position != first) {
      ring.report(observer, StageObserver.Stage.COMMITTED, first, position);
      ring.sampler().onCommitted(first, position);
      // Clients must learn of a new timeline before they get its first answer (R7).
      protocol.sites().onJournal(journal.epochs());
      ring.committed().set(position);
    }
    return (int) (position - first);
  }

  /**
   * Truncates the journal after {@code lastSequence}, and discards all uncommitted records from the
   * ring (P6). Discarding makes room for the new primary's records, without which the earlier
   * records may never commit. The caller must replay the uncommitted records that remain in the
   * journal.
   *
   * <p>Every published slot must be journaled before the call.
   *
   * @return the first sequence to replay, or {@code lastSequence + 1} if there is none.
   * @throws IllegalStateException if this node would lose a committed record.
   */
  long cut(long lastSequence) {
    if (lastSequence < protocol.committed()) {

      throw new IllegalStateException(
          "invariant: truncating after "
              + lastSequence
              + " would remove committed records up to "
              + protocol.committed());
    }
    assert lastSequence <= journal.lastSequence() : "a truncation does not extend the journal";
    assert ring.journaled().get() == ring.lastPublished()
        : "no slot awaits the journal during a truncation";
    journal.cut(lastSequence);
    long firstMoved = discardAfter(protocol.committed(), lastSequence);
    protocol.onJournalTruncated(lastSequence);
    return firstMoved;
  }

  /**
   * Discards the uncommitted records in the ring before a snapshot is installed. Their operations
   * are not reported as dropped, because the snapshot may contain them.
   */
  void drop() {
    Invariants.check(protocol.isOutside(), "a snapshot never replaces a member's journal");
    discardAfter(protocol.committed(), journal.lastSequence());
  }

  /**
   * Discards the ring's records after {@code committed}. Records up to {@code lastKept} stay in the
   * journal and are marked as MOVED. Later records are marked as DROPPED.
   *
   * @return the sequence of the first MOVED record, or {@code lastKept + 1} if there is none.
   */
  private long discardAfter(long committed, long lastKept) {
    long firstMoved = lastKept + 1;
    for (long at = ring.journaled().get(); at > position; at = ring.slot(at).firstPosition() - 1) {
      RingSlot slot = ring.slot(at);
      if (!slot.isJournaledBeyond(committed)) {
        continue;
      }
      long first = Math.max(slot.sequence(), committed + 1);
      firstMoved = Math.min(firstMoved, first);
      if (first == slot.sequence()) {
        sequenced.onTruncated(slot);
        slot.state(first <= lastKept ? SlotState.MOVED : SlotState.DROPPED);
      } else {
        assert SessionIds.isRemote(slot.sessionId()) : "only a remote client has runs";
        // Only remote clients have runs, and they need no notice: they send their operations again.
        slot.keepOnly((int) (first - slot.sequence()));
        sequenced.sessions().onUndoneFrom(slot.sessionId(), slot.clientSequence() + slot.count());
      }
    }
    return firstMoved;
  }
}
