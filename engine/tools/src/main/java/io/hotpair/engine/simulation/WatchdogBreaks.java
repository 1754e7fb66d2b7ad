package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.identity.Promise;
import io.hotpair.engine.internal.protocol.identity.WireVersions;
import io.hotpair.engine.internal.protocol.suspicion.NodeReport;
import io.hotpair.engine.internal.protocol.watchdog.WatchdogProtocol;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Breaks of what the watchdog hears and decides; {@link Break} names the rule of each. */
final class WatchdogBreaks {
  private WatchdogBreaks() {}

  /** An Admit that was sequenced in an earlier view is taken as binding in this one. */
  static Message ofThisView(SimWatchdog watchdog, Message.OfPeer peer) {
    return peer.said() instanceof PeerMessage.AdmitRequest request
        ? new Message.OfPeer(
            new PeerMessage.AdmitRequest(
                request.from(), watchdog.view().version(), request.newcomer()))
        : peer;
  }

  /** Each process that asks to be let in seems to speak all versions of the wire up to its own. */
  static Message ofAnyBuild(SimWatchdog watchdog, Message.Claimed claimed) {
    Claim said = claimed.claim();
    return new Message.Claimed(
        new Claim(
            said.nodeId(),
            said.processId(),
            said.startedNs(),
            said.incarnation(),
            said.clusterId(),
            said.registerId(),
            said.opening(),
            said.ownVersion(),
            said.journal(),
            said.terms(),
            new WireVersions(SimBuilds.FIRST, said.wire().newest()),
            said.home(),
            said.isObserver()));
  }

  /** All nodes seem to keep the first version of the wire. */
  static Message keepingFirstWire(SimWatchdog watchdog, Message.Promised promised) {
    KeptView kept = promised.promise().kept();
    return keeping(
        promised.promise(),
        new KeptView(
            kept.registerId(),
            kept.view(),
            kept.former(),
            kept.seats(),
            kept.forcedNodeId(),
            SimBuilds.FIRST));
  }

  /** A member that promises seems to be the only one, so that no other is asked. */
  static Message asIfAlone(SimWatchdog watchdog, Message.Promised promised) {
    Promise promise = promised.promise();
    View view = promise.kept().view();
    int nodeId = promise.claim().nodeId();
    if (view.incarnationOf(nodeId) == 0) {
      return promised;
    }
    Member own = new Member(nodeId, view.incarnationOf(nodeId));
    View alone = new View(view.version(), view.epoch(), nodeId, List.of(own), view.isForced());
    return keeping(promise, promise.kept().with(alone));
  }

  private static Message keeping(Promise said, KeptView kept) {
    return new Message.Promised(
        new Promise(said.claim(), said.registerId(), said.silentNs(), kept, said.newcomer()));
  }

  private static boolean promote(SimWatchdog watchdog, NodeReport report) {
    View view = watchdog.view();
    Member primary = new Member(report.nodeId(), report.incarnation());
    return watchdog
        .register()
        .compareAndSet(
            view.version(),
            new View(view.version() + 1, view.epoch() + 1, primary.nodeId(), List.of(primary)),
            List.of());
  }

  private static boolean isHeard(WatchdogProtocol protocol, int nodeId) {
    return protocol.report(nodeId).incarnation() > 0 && !protocol.isSuspected(nodeId);
  }

  /** When the primary is silent, any node that is heard will do. */
  static final class PromoteOutsider implements Sabotage {
    @Override
    public boolean afterStep(SimWatchdog watchdog) {
      View view = watchdog.view();
      WatchdogProtocol protocol = watchdog.protocol();
      if (view.version() == 0 || !protocol.isSuspected(view.primaryId())) {
        return false;
      }
      for (int nodeId : watchdog.register().nodeIds()) {
        if (view.incarnationOf(nodeId) == 0 && isHeard(protocol, nodeId)) {
          return promote(watchdog, protocol.report(nodeId));
        }
      }
      return false;
    }
  }

  /** When all members are gone, the first that is back will do. */
  static final class ColdStartWithoutAll implements Sabotage {
    @Override
    public boolean afterStep(SimWatchdog watchdog) {
      View view = watchdog.view();
      WatchdogProtocol protocol = watchdog.protocol();
      NodeReport back = null;
      for (Member member : view.members()) {
        boolean isGone = protocol.report(member.nodeId()).incarnation() > member.incarnation();
        if (!isGone && !protocol.isSuspected(member.nodeId())) {
          return false;
        }
        if (isGone && isHeard(protocol, member.nodeId())) {
          back = protocol.report(member.nodeId());
        }
      }
      return back != null && promote(watchdog, back);
    }
  }

  /** Of a node that is no member counts what it said first, as if it were said now. */
  static final class NoRollCall implements Sabotage {
    private final Map<Member, NodeReport> first = new HashMap<>();

    @Override
    public Message arriving(SimWatchdog watchdog, Message message) {
      if (!(message instanceof Message.Heartbeat heartbeat)) {
        return message;
      }
      NodeReport now = heartbeat.report();
      NodeReport then =
          first.computeIfAbsent(new Member(now.nodeId(), now.incarnation()), speaker -> now);
      View view = watchdog.view();
      if (view.names(now.nodeId(), now.incarnation())) {
        return message;
      }
      NodeReport changed = new NodeReport();
      changed.copyFrom(now);
      changed
          .adopted(view.version(), Math.min(view.epoch(), now.epoch()))
          .journal(then.lastEpoch(), then.held());
      return heartbeat.with(changed, heartbeat.applicable());
    }
  }
}
