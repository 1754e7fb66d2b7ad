package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.identity.Promise;
import io.hotpair.engine.internal.protocol.identity.WireVersions;

/** Breaks of what the watchdog hears about versions of the wire. */
final class WireBreaks {
  private WireBreaks() {}

  /** Each process that asks to be let in seems to speak all versions up to its own. */
  static final class AnyBuild implements Sabotage {
    @Override
    public Message arriving(SimWatchdog watchdog, Message message) {
      if (!(message instanceof Message.Claimed claimed)) {
        return message;
      }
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
  }

  /** All nodes seem to keep the first version. */
  static final class NotTakenOver implements Sabotage {
    @Override
    public Message arriving(SimWatchdog watchdog, Message message) {
      if (!(message instanceof Message.Promised promised)) {
        return message;
      }
      Promise said = promised.promise();
      KeptView kept = said.kept();
      KeptView first =
          new KeptView(
              kept.registerId(),
              kept.view(),
              kept.former(),
              kept.seats(),
              kept.forcedNodeId(),
              SimBuilds.FIRST);
      return new Message.Promised(
          new Promise(said.claim(), said.registerId(), said.silentNs(), first, said.newcomer()));
    }
  }
}
