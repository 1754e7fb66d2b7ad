package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.model.Invariants;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.node.catchup.CatchUp;
import io.hotpair.engine.kernel.node.membership.FollowedTimeline;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.membership.StandbyAlignment;
import io.hotpair.engine.kernel.node.pipeline.Pipeline;
import io.hotpair.engine.kernel.node.ports.NodeEvents;
import io.hotpair.engine.kernel.node.ports.NodePorts;
import io.hotpair.engine.kernel.node.ports.PeerOutput;
import io.hotpair.engine.kernel.node.ports.SnapshotTransfers;
import io.hotpair.engine.kernel.state.StateSnapshot;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.Journal;

/**
 * Makes a standby's journal match the primary's: finds the common prefix, truncates the rest, and
 * requests what is missing (P6, P8 a). {@link StandbyAlignment} decides on the next step. Used on
 * the sequencing thread.
 */
final class JournalAligner {
  private final Pipeline pipeline;
  private final SnapshotTransfers snapshots;
  private final Journal journal;
  private final ReplicaProtocol protocol;
  private final PeerOutput output;
  private final NodeEvents events;
  private final CatchUp catchUp;
  private final SkipExchange skips;
  private final FollowedTimeline timeline;

  JournalAligner(
      ReplicaProtocol protocol,
      Pipeline pipeline,
      CatchUp catchUp,
      SkipExchange skips,
      FollowedTimeline timeline,
      NodePorts ports) {
    this.protocol = protocol;
    this.pipeline = pipeline;
    this.catchUp = catchUp;
    this.skips = skips;
    this.timeline = timeline;
    journal = ports.journal();
    snapshots = ports.snapshots();
    output = ports.network();
    events = ports.events();
  }

  /** On a standby: sends the next request to the primary, if one is due. */
  void onTick(long nowNs) {
    View view = protocol.view();
    StandbyAlignment alignment = protocol.alignment();
    switch (alignment.wanted(nowNs)) {
      case NOTHING -> {
        // Nothing is missing, or it has been requested.
      }
      case PREFIX -> {
        Position end = alignment.searchEnd();
        output.send(
            new PeerMessage.AlignRequest(
                protocol.self(),
                view.primaryId(),
                view.epoch(),
                end.epoch(),
                end.sequence(),
                skips.nextIndex()));
      }
      case NO_MORE_RECORDS -> {
        long from = alignment.firstWanted();
        output.send(
            new PeerMessage.CatchUpRequest(
                protocol.self(), protocol.catchUpSource(nowNs), view.epoch(), from, from - 1));
      }
      case SNAPSHOT -> catchUp.askForSnapshot(nowNs);
      case RECORDS -> alignment.onAsked(requestRecords(view, alignment.firstWanted(), nowNs));
    }
  }

  /**
   * Requests as many records as this node has room for, and returns the last sequence requested.
   */
  private long requestRecords(View view, long from, long nowNs) {
    assert from > journal.lastSequence() : "only missing records are requested";
    long room = pipeline.roomForCatchUp();
    long to = from + room - 1;
    if (room > 0) {
      output.send(
          new PeerMessage.CatchUpRequest(
              protocol.self(), protocol.catchUpSource(nowNs), view.epoch(), from, to));
    }
    return to;
  }

  /**
   * Replies to a standby's alignment request with the end of the common prefix of the two journals.
   * Only the primary replies.
   */
  void onRequest(PeerMessage.AlignRequest request) {
    if (!protocol.isSequencing()) { // the EpochStart record may still be in the ring
      pipeline.journalAll();
    }
    PeerMessage.AlignReply reply = protocol.answer(request, catchUp.firstRecordFor(request));
    if (reply != null) {
      output.send(reply.with(skips.row(request.skipIndex())));
    }
  }

  /**
   * Handles the primary's reply to an alignment request. Truncates this standby's journal after the
   * last record that both journals share.
   *
   * @throws DivergentHistoryException if the later records must be set aside instead (R3, R6).
   */
  void onReply(PeerMessage.AlignReply reply) {
    pipeline.journalAll();
    if (!skips.onReply(reply)) {
      return;
    }
    long lastShared = protocol.onAlignReply(reply);
    if (lastShared == journal.epochs().lastSequence()) {
      return;
    }
    assert lastShared >= 0 && reply.epoch() == protocol.view().epoch()
        : "only this epoch's primary causes a truncation";
    boolean mustKeep =
        protocol.isOutside()
            && (lastShared < protocol.committed() || timeline.mayBeAcknowledged(lastShared));
    if (!mustKeep) {
      pipeline.truncate(lastShared);
    } else if (protocol.isPrefix()) { // otherwise the search goes on, so that one copy suffices
      throw new DivergentHistoryException(lastShared, journal.epochs());
    }
  }

  /**
   * Installs a snapshot from the primary, if one has arrived and can be installed now. No commit
   * depends on a node outside the view. A node that has become a member gives the snapshot up.
   */
  void installReceivedSnapshot() {
    long sequence = snapshots.partialSequence();
    if (sequence == 0 || protocol.view().version() == 0 || protocol.role() == NodeRole.RECOVERING) {
      return;
    }
    pipeline.journalAll();
    if (!protocol.isOutside() || sequence <= journal.lastSequence()) {
      snapshots.discard(journal.epochs());
      return;
    }
    StateSnapshot snapshot = catchUp.pollSnapshot();
    if (snapshot != null && pipeline.replaceWith(snapshot, () -> install(snapshot))) {
      events.onSnapshotInstalled(sequence);
    }
  }

  private void install(StateSnapshot snapshot) {
    Invariants.check(
        snapshot.header().epochs().upTo(journal.lastSequence()).isSameAs(journal.epochs()),
        "an installed snapshot continues the node's own history");
    assert protocol.isOutside() : "a member installs no snapshot";
    snapshots.install();
  }
}
