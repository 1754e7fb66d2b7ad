package io.hotpair.engine.simulation;

import io.hotpair.engine.internal.protocol.identity.KeptView;
import io.hotpair.engine.internal.protocol.identity.Promise;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;

/** Breaks how a watchdog takes over: of the members only the one that answers is asked. */
final class OneMemberAsked implements Sabotage {
  @Override
  public Message arriving(SimWatchdog watchdog, Message message) {
    return message instanceof Message.Promised promised
        ? new Message.Promised(asIfAlone(promised.promise()))
        : message;
  }

  private static Promise asIfAlone(Promise promise) {
    KeptView kept = promise.kept();
    View view = kept.view();
    int nodeId = promise.claim().nodeId();
    if (view.incarnationOf(nodeId) == 0) {
      return promise;
    }
    Member own = new Member(nodeId, view.incarnationOf(nodeId));
    View alone = new View(view.version(), view.epoch(), nodeId, List.of(own), view.isForced());
    return new Promise(
        promise.claim(),
        promise.registerId(),
        promise.silentNs(),
        kept.with(alone),
        promise.newcomer());
  }
}
