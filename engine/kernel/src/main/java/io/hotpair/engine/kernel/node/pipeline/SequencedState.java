package io.hotpair.engine.kernel.node.pipeline;

import io.hotpair.engine.kernel.node.ring.ClientSequences;
import io.hotpair.engine.kernel.node.ring.LinkPositions;
import io.hotpair.engine.kernel.node.ring.RingSlot;
import io.hotpair.engine.kernel.state.StateSnapshot;
import io.hotpair.journal.sbe.RecordKind;

/**
 * The client sequences, the links' positions, the rules version and the time at the end of the
 * journal. The sequencing thread keeps this copy, because the replicated state lags behind and
 * belongs to the apply thread.
 */
record SequencedState(
    ClientSequences sessions,
    LinkPositions links,
    RulesVersionTracker rules,
    ReplicatedClock clock) {
  void onJournaled(RingSlot slot) {
    clock.onRecord(slot.timestampNs());
    sessions.onTaken(slot.kind(), slot.sessionId(), slot.clientSequence() + slot.count() - 1);
    links.onJournaled(slot);
    if (slot.kind() == RecordKind.RULES) {
      rules.onJournaled(slot);
    }
  }

  void onTruncated(RingSlot slot) {
    sessions.onUndone(slot);
    links.onTruncated(slot);
    if (slot.kind() == RecordKind.RULES) {
      rules.onUndone(slot);
    }
  }

  void restore(StateSnapshot snapshot) {
    sessions.clear();
    snapshot.forEachSession(sessions::restore);
    snapshot.forEachClosedSession(sessions::restoreClosed);
    links.restore(snapshot);
    rules.set(snapshot.rules());
    clock.onRecord(snapshot.header().timestampNs());
  }
}
