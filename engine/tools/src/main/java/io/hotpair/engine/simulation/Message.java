package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.output.FollowRequest;
import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.internal.protocol.RuleVersions;
import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.identity.Promise;
import io.hotpair.engine.internal.protocol.identity.Welcome;
import io.hotpair.engine.internal.protocol.identity.WireVersions;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.session.AnswerChannel;
import io.hotpair.engine.internal.snapshot.SnapshotPiece;
import io.hotpair.engine.protocol.View;

/** A message on its way. Nobody changes it, so one object can be on its way to many. */
interface Message {
  /** What the watchdog and the other nodes hear of a node again and again. */
  record Heartbeat(
      NodeReport report, long digestSequence, long digest, RuleVersions applicable, long hostTimeNs)
      implements Message {
    Heartbeat with(NodeReport otherReport, RuleVersions otherRules) {
      return new Heartbeat(otherReport, digestSequence, digest, otherRules, hostTimeNs);
    }
  }

  record Claimed(Claim claim) implements Message {}

  record Welcomed(long processId, Welcome answer) implements Message {}

  /** What another pair's processes say to each other. */
  record OfOtherPair(Message said) implements Message {}

  record ViewTold(KeptView kept, int targetId, long targetIncarnation, long hostTimeNs)
      implements Message {
    View view() {
      return kept.view();
    }

    ViewTold with(KeptView other) {
      return new ViewTold(other, targetId, targetIncarnation, hostTimeNs);
    }
  }

  record ViewPassedOn(KeptView kept, long targetIncarnation) implements Message {}

  /** A watchdog asks what nodes keep, or, with an id, that they follow it alone. */
  record Asked(long registerId, int speakerId, WireVersions wire) implements Message {}

  record Speaks(int speakerId, long incarnation, WireVersions wire) implements Message {}

  record Promised(Promise promise) implements Message {}

  record Ack(int fromId, long fromIncarnation, long epoch, long held, long committed)
      implements Message {
    Ack claiming(long asIncarnation, long inEpoch, long toHold) {
      return new Ack(fromId, asIncarnation, inEpoch, toHold, committed);
    }
  }

  /** What nodes say to each other, or to the watchdog, now and then. */
  record OfPeer(PeerMessage said) implements Message {}

  record OfSnapshot(long targetIncarnation, long epoch, SnapshotPiece piece) implements Message {}

  record LiveRecord(byte[] bytes) implements Message {}

  record CatchUpRecord(long targetIncarnation, long epoch, byte[] bytes) implements Message {}

  record SessionOpen(long sessionId, int responseStreamId, String responseChannel)
      implements Message {}

  record Offer(long sessionId, long clientSequence, byte[] bytes) implements Message {}

  /** A question about the state, which must have reached a sequence, or is to be given one. */
  record Query(long sessionId, long number, boolean isSequenced, long atLeast, boolean isAgain)
      implements Message {}

  record KeepAlive(long sessionId) implements Message {}

  record Answered(long sessionId, long clientSequence, int nodeId) implements Message {}

  record SessionClose(long sessionId) implements Message {}

  /** A follower says where it is. */
  record Follow(FollowRequest request) implements Message {}

  record Answer(
      int fromId,
      AnswerChannel.Status status,
      long sessionId,
      long clientSequence,
      long sequence,
      byte[] bytes)
      implements Message {}
}
