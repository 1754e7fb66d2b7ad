package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.catchup.CatchUp;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.pipeline.AckSender;
import io.hotpair.engine.kernel.node.pipeline.ApplyStage;
import io.hotpair.engine.kernel.node.pipeline.CommitStage;
import io.hotpair.engine.kernel.node.pipeline.JournalStage;
import io.hotpair.engine.kernel.node.pipeline.ReplayFeed;
import io.hotpair.engine.kernel.node.pipeline.ReplicatedClock;
import io.hotpair.engine.kernel.node.pipeline.RulesVersionTracker;
import io.hotpair.engine.kernel.node.ports.NodeEvents;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.node.ring.ClientSequences;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.kernel.node.ring.SlotPublisher;
import io.hotpair.engine.kernel.state.StateSnapshot;
import io.hotpair.journal.Journal;

/**
 * Loads a snapshot into a node: either a local snapshot at startup, or a snapshot received from the
 * primary. Used on the sequencing thread.
 */
final class SnapshotInstaller {
  private final Journal journal;
  private final SnapshotTransfers transfers;
  private final ReplicaProtocol protocol;
  private final NodeEvents events;
  private final ClientSequences clientSequences;
  private final RulesVersionTracker rules;
  private final ReplicatedClock clock;
  private final SlotPublisher publisher;
  private final ReplayFeed replay;
  private final JournalStage journalStage;
  private final CommitStage commitStage;
  private final ApplyStage applyStage;
  private final AckSender acks;
  private final CatchUp catchUp;

  SnapshotInstaller(NodeParts parts) {
    journal = parts.journal;
    transfers = parts.transfers;
    protocol = parts.protocol;
    events = parts.events;
    clientSequences = parts.clientSequences;
    rules = parts.rules;
    clock = parts.clock;
    publisher = parts.publisher;
    replay = parts.replay;
    journalStage = parts.journalStage;
    commitStage = parts.commitStage;
    applyStage = parts.applyStage;
    acks = parts.acks;
    catchUp = parts.catchUp;
  }

  /**
   * Restores the node from a local snapshot at startup. The journal must contain the records that
   * follow the snapshot.
   */
  void startFrom(StateSnapshot snapshot) {
    long sequence = snapshot.header().sequence();
    applyStage.restore(snapshot);
    restoreSequencingState(snapshot);
    replay.startAfter(sequence);
    protocol.onStart(sequence);
  }

  /**
   * Replaces the state and the journal with a snapshot from the primary, if one has arrived and can
   * be installed now. Installing is safe even if the primary has changed since: a snapshot covers
   * only committed records, and no commit depends on a node outside the view.
   */
  void installReceived() {
    StateSnapshot snapshot = transfers.received();
    if (snapshot == null) {
      return;
    }
    long sequence = snapshot.header().sequence();
    if (!protocol.isOutside() || sequence <= journal.lastSequence()) {
      if (protocol.role() != NodeRole.RECOVERING) {
        transfers.onReceivedUsed();
      }
      return;
    }
    if (!catchUp.hasOutputsOf(snapshot)) {
      return;
    }
    journalStage.pollAll();
    long position = publisher.claimAfterJournaled();
    if (position == OperationRing.FULL) {
      return;
    }
    catchUp.forceOutputs();
    commitStage.drop();
    journal.resetTo(snapshot.header().epochs());
    protocol.onReset(sequence);
    restoreSequencingState(snapshot);
    replay.startAfter(sequence);
    applyStage.install(snapshot);
    publisher.snapshot(position, sequence);
    transfers.onReceivedUsed();
    acks.onJournalTruncated();
    events.onSnapshotInstalled(sequence);
  }

  /**
   * Restores the client sequences, the rules version and the clock from a snapshot. The sequencing
   * thread keeps its own copies of these, because it cannot read the replicated state.
   */
  private void restoreSequencingState(StateSnapshot snapshot) {
    clientSequences.clear();
    snapshot.forEachSession(clientSequences::restore);
    snapshot.forEachClosedSession(clientSequences::restoreClosed);
    rules.set(snapshot.rules());
    clock.onRecord(snapshot.header().timestampNs());
  }
}
