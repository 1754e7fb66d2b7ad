package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.node.IngressFeed;
import io.hotpair.engine.internal.node.Node;
import io.hotpair.engine.internal.node.PeerTable;
import io.hotpair.engine.internal.protocol.NodeRole;
import io.hotpair.engine.internal.protocol.RuleVersions;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.transport.Topology;
import org.agrona.concurrent.UnsafeBuffer;

/** Hands messages to a node's pipeline, as the production adapter does. */
final class NodeInbox {
  private final Sabotage sabotage;
  private final SimNode node;
  private final Node pipeline;
  private final UnsafeBuffer buffer = new UnsafeBuffer(0, 0);

  NodeInbox(Sabotage sabotage, SimNode node) {
    this.sabotage = sabotage;
    this.node = node;
    pipeline = node.pipeline();
  }

  /** Takes a message; false if it is not taken now and must be handed over again. */
  boolean take(Message original) {
    Message message = sabotage.arriving(node, original);
    if (message instanceof Message.LiveRecord live) {
      buffer.wrap(live.bytes());
      return pipeline.onLiveRecord(buffer, 0, live.bytes().length);
    }
    if (message instanceof Message.CatchUpRecord missed) {
      buffer.wrap(missed.bytes());
      return missed.targetIncarnation() != node.incarnation()
          || pipeline.onCatchUpRecord(missed.epoch(), buffer, 0, missed.bytes().length);
    }
    if (message instanceof Message.Heartbeat heartbeat) {
      onHeartbeat(heartbeat);
    } else if (message instanceof Message.Ack ack) {
      pipeline.onAck(
          ack.fromId(),
          ack.fromIncarnation(),
          ack.epoch(),
          ack.held(),
          ack.committed(),
          node.monotonicNs());
    } else if (message instanceof Message.ViewTold told) {
      onView(told);
    } else if (message instanceof Message.ViewPassedOn passed) {
      if (node.entry().hears(passed.kept().registerId())
          && passed.targetIncarnation() == node.incarnation()) {
        pipeline.onViewPassedOn(passed.kept());
      }
    } else if (message instanceof Message.Welcomed welcomed) {
      node.entry().onWelcome(welcomed);
    } else if (message instanceof Message.Asked asked) {
      node.entry().onAsked(asked);
    } else if (message instanceof Message.OfPeer peer) {
      if (peer.said().isFor(pipeline.protocol().self())) {
        pipeline.on(peer.said());
      }
    } else if (message instanceof Message.OfSnapshot part) {
      if (part.targetIncarnation() == node.incarnation()) {
        pipeline.onSnapshotPiece(part.epoch(), part.piece());
      }
    } else if (message instanceof Message.OfOtherPair other) {
      return !sabotage.breaks(Break.LISTEN_TO_ANOTHER_PAIR) || take(other.said());
    } else {
      return takeOfClient(message);
    }
    return true;
  }

  private void onView(Message.ViewTold told) {
    if (!node.entry().hears(told.kept().registerId())) {
      return;
    }
    hear(Topology.WATCHDOG_ID, told.hostTimeNs());
    boolean isNews =
        pipeline.isViewNews(
            told.targetId(), told.targetIncarnation(), told.view().version(), node.monotonicNs());
    if (told.targetId() == node.id() && told.targetIncarnation() == node.incarnation()) {
      node.entry().kept().onTold(told.kept());
    }
    if (isNews) {
      pipeline.onView(told.view());
    }
  }

  private void hear(int id, long hostTimeNs) {
    if (!sabotage.breaks(Break.BELIEVE_ONE_CLOCK)) {
      node.clocks().onHeard(id, hostTimeNs);
    }
  }

  private void onHeartbeat(Message.Heartbeat heartbeat) {
    NodeReport said = heartbeat.report();
    int fromId = said.nodeId();
    long incarnation = said.incarnation();
    long epoch = said.epoch();
    if (epoch > 0 && epoch == said.lastEpoch()) {
      take(new Message.Ack(fromId, incarnation, epoch, said.held(), said.committed()));
    } else {
      pipeline.onHeard(fromId, incarnation, node.monotonicNs());
    }
    pipeline.onBeat(fromId, incarnation, said.beat(), said.version(), node.monotonicNs());
    PeerTable heard = pipeline.protocol().peers();
    RuleVersions rules = heartbeat.applicable();
    heard.onRules(fromId, incarnation, rules.hotpair(), rules.service());
    if (heard.incarnation(fromId) == incarnation && said.role() != NodeRole.OBSERVER) {
      hear(fromId, heartbeat.hostTimeNs());
    }
    pipeline.onDigest(fromId, heartbeat.digestSequence(), heartbeat.digest());
  }

  private boolean takeOfClient(Message message) {
    IngressFeed ingress = pipeline.ingress();
    if (message instanceof Message.Offer offer) {
      buffer.wrap(offer.bytes());
      return ingress.onOffer(
          offer.sessionId(), offer.clientSequence(), buffer, 0, offer.bytes().length);
    }
    if (message instanceof Message.SessionOpen open) {
      return ingress.onSessionOpen(
          open.sessionId(), open.responseStreamId(), open.responseChannel());
    }
    if (message instanceof Message.SessionClose close) {
      return ingress.onSessionClose(close.sessionId());
    }
    if (message instanceof Message.Query query) {
      return onQuery(query);
    }
    if (message instanceof Message.KeepAlive keepAlive) {
      ingress.onKeepAlive(keepAlive.sessionId());
    } else if (message instanceof Message.Answered answered) {
      pipeline.onAnswered(answered.sessionId(), answered.clientSequence(), answered.nodeId());
    } else if (message instanceof Message.Follow follow) {
      pipeline.outputs().onFollow(follow.request());
    }
    return true;
  }

  private boolean onQuery(Message.Query query) {
    long sessionId = query.sessionId();
    buffer.wrap(0, 0);
    if (query.isSequenced()) {
      return pipeline
          .ingress()
          .onSequencedQuery(sessionId, query.number(), query.isAgain(), buffer, 0, 0);
    }
    if (node.isObserver() && query.atLeast() > pipeline.protocol().committed()) {
      return false;
    }
    boolean isAgain = query.isAgain() || node.isObserver();
    pipeline.ingress().onQuery(sessionId, query.number(), query.atLeast(), isAgain, buffer, 0, 0);
    return true;
  }
}
