package io.hotpair.engine.internal.node;

import io.hotpair.journal.Journal;
import io.hotpair.journal.sbe.RecordKind;

/**
 * Lets the apply stage go on to what is committed (P5), and takes back what a cut removed.
 * Sequencing thread.
 */
final class CommitStage {
  private final OperationRing ring;
  private final ReplicaProtocol protocol;
  private final Journal journal;
  private final ClientSequences clientSequences;
  private final RulesInForce rules;
  private final StageObserver observer;
  private final TurnLimit turn;
  private long position;

  CommitStage(
      StageTools tools,
      ReplicaProtocol protocol,
      Journal journal,
      ClientSequences clientSequences,
      RulesInForce rules) {
    ring = tools.ring();
    observer = tools.observer();
    turn = tools.turn();
    this.protocol = protocol;
    this.journal = journal;
    this.clientSequences = clientSequences;
    this.rules = rules;
    position = ring.committed().get();
  }

  /** Moves the commit position over everything that may be applied. */
  int poll() {
    long journaled = ring.journaled().get();
    long committed = protocol.committed();
    long first = position;
    while (position < journaled && (position == first || !turn.isOver())) {
      RingSlot slot = ring.slot(position + 1);
      if (slot.state() == SlotState.JOURNALED && slot.sequence() > committed) {
        break;
      }
      observer.on(
          StageObserver.Stage.COMMITTED, slot.sessionId(), slot.clientSequence(), slot.sequence());
      position++;
    }
    if (position != first) {
      ring.committed().set(position);
    }
    return (int) (position - first);
  }

  /**
   * Cuts the journal and empties the ring of all that is not committed (P6): what was cut must not
   * take the room of the records that come in its place, because these may be what the records
   * before it need to commit. What was kept is to be replayed. Everything published by this thread
   * must be journaled.
   *
   * @throws OtherHistoryException if a committed record would be cut on a node outside the view:
   *     application state is never rolled back, so it must begin anew.
   * @throws IllegalStateException if a committed record of a member would be cut.
   */
  long cut(long lastSequence) {
    if (lastSequence < protocol.committed()) {
      if (protocol.isOutside()) {
        throw new OtherHistoryException(lastSequence, protocol.committed());
      }
      throw new IllegalStateException(
          "invariant: truncating after "
              + lastSequence
              + " would remove committed records up to "
              + protocol.committed());
    }
    journal.cut(lastSequence);
    long firstMoved = voidBehind(protocol.committed(), lastSequence);
    protocol.onCut(lastSequence);
    return firstMoved;
  }

  /**
   * Voids what is in the ring and not committed: a snapshot takes its place. The snapshot may
   * contain these operations, so they must not be reported as dropped.
   */
  void drop() {
    voidBehind(protocol.committed(), journal.lastSequence());
  }

  /** Voids what is behind one record; what is behind another one as well is gone for good. */
  private long voidBehind(long committed, long lastKept) {
    long firstMoved = lastKept + 1;
    for (long at = ring.journaled().get(); at > position; at--) {
      RingSlot slot = ring.slot(at);
      if (slot.state() == SlotState.JOURNALED && slot.sequence() > committed) {
        clientSequences.onUndone(slot);
        if (slot.kind() == RecordKind.RULES) {
          rules.onUndone(slot);
        }
        boolean isKept = slot.sequence() <= lastKept;
        slot.state(isKept ? SlotState.MOVED : SlotState.DROPPED);
        firstMoved = isKept ? slot.sequence() : firstMoved;
      }
    }
    return firstMoved;
  }
}
