package io.hotpair.engine.kernel.node;

import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.kernel.node.catchup.CatchUp;
import io.hotpair.engine.kernel.node.membership.FollowedTimeline;
import io.hotpair.engine.kernel.node.membership.ReplicaProtocol;
import io.hotpair.engine.kernel.node.membership.StandbyAlignment;
import io.hotpair.engine.kernel.node.pipeline.AckSender;
import io.hotpair.engine.kernel.node.pipeline.CommitStage;
import io.hotpair.engine.kernel.node.pipeline.JournalStage;
import io.hotpair.engine.kernel.node.pipeline.ReplayFeed;
import io.hotpair.engine.kernel.node.ports.NodeEvents;
import io.hotpair.engine.kernel.node.ports.PeerOutput;
import io.hotpair.engine.kernel.node.ring.OperationRing;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.Journal;

/**
 * Makes a standby's journal match the primary's: finds the common prefix, truncates the rest, and
 * requests what is missing (P6, P8 a). {@link StandbyAlignment} decides on the next step. Used on
 * the sequencing thread.
 */
final class JournalAligner {
  private final Journal journal;
  private final ReplicaProtocol protocol;
  private final PeerOutput output;
  private final NodeEvents events;
  private final OperationRing ring;
  private final ReplayFeed replay;
  private final JournalStage journalStage;
  private final CommitStage commitStage;
  private final AckSender acks;
  private final CatchUp catchUp;
  private final SkipExchange skips;
  private final FollowedTimeline timeline;
  private final int maxRecordsPerRequest;

  JournalAligner(NodeParts parts, SkipExchange skips, FollowedTimeline timeline) {
    this.timeline = timeline;
    this.skips = skips;
    journal = parts.journal;
    protocol = parts.protocol;
    output = parts.output;
    events = parts.events;
    ring = parts.ring;
    replay = parts.replay;
    journalStage = parts.journalStage;
    commitStage = parts.commitStage;
    acks = parts.acks;
    catchUp = parts.catchUp;
    // Two requests can be in flight, and live records need room in the ring, too.
    maxRecordsPerRequest = parts.settings.ringSize() / 4;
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
        long lastEpoch = journal.epochs().lastEpoch();
        long last = journal.epochs().lastSequence();
        output.send(
            new PeerMessage.AlignRequest(
                protocol.self(),
                view.primaryId(),
                view.epoch(),
                lastEpoch,
                last,
                skips.nextIndex()));
      }
      case SNAPSHOT -> catchUp.askForSnapshot(nowNs);
      case RECORDS -> alignment.onAsked(requestRecords(view, alignment.firstWanted()));
    }
  }

  /** Requests as many records as the ring has room for, and returns the last sequence requested. */
  private long requestRecords(View view, long from) {
    long room = replay.isDone() ? Math.min(ring.freeForRecords(), maxRecordsPerRequest) : 0;
    long to = from + room - 1;
    if (room > 0) {
      output.send(
          new PeerMessage.CatchUpRequest(
              protocol.self(), view.primaryId(), view.epoch(), from, to));
    }
    return to;
  }

  /**
   * Replies to a standby's alignment request with the end of the common prefix of the two journals.
   * Only the primary replies.
   */
  void onRequest(PeerMessage.AlignRequest request) {
    if (!protocol.isSequencing()) { // the EpochStart record may still be in the ring
      journalStage.pollAll();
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
   * @throws DivergentHistoryException if the later records must be set aside instead (R3).
   */
  void onReply(PeerMessage.AlignReply reply) {
    journalStage.pollAll();
    if (!skips.onReply(reply)) {
      return;
    }
    long lastShared = protocol.onAlignReply(reply);
    if (lastShared < journal.epochs().lastSequence()) {
      long formerLast = journal.lastSequence();
      if (protocol.isOutside()
          && (lastShared < protocol.committed() || timeline.mayBeAcknowledged(lastShared))) {
        throw new DivergentHistoryException(lastShared, formerLast);
      }
      replay.onJournalTruncated(lastShared, commitStage.cut(lastShared));
      acks.onJournalTruncated();
      events.onJournalTruncated(lastShared, formerLast);
    }
  }
}
