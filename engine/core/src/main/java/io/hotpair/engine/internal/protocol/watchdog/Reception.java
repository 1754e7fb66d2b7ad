package io.hotpair.engine.internal.protocol.watchdog;

import io.hotpair.engine.internal.protocol.identity.Claim;
import io.hotpair.engine.internal.protocol.identity.Welcome;
import io.hotpair.engine.internal.protocol.suspicion.NodeTable;
import io.hotpair.engine.protocol.View;

/** Answers processes that want to be let in, or say who they are, whatever they want to be. */
final class Reception {
  private final Register register;
  private final NodeTable nodes;
  private final Fencing fencing;
  private final Observers observers;
  private final UnlistedNodes unlistedNodes;
  private final ViewSender sender;
  private final WatchdogEvents events;

  Reception(
      Register register,
      NodeTable nodes,
      Fencing fencing,
      Observers observers,
      UnlistedNodes unlistedNodes,
      ViewSender sender,
      WatchdogEvents events) {
    this.register = register;
    this.nodes = nodes;
    this.fencing = fencing;
    this.observers = observers;
    this.unlistedNodes = unlistedNodes;
    this.sender = sender;
    this.events = events;
  }

  /** Of a watchdog that decides; with the reason why nobody serves, if so. */
  void onClaim(Claim claim, View view, String whyNobodyServes, long nowNs) {
    if (claim.isObserver()) {
      sender.answer(claim, observers.answer(claim, view, nowNs));
    } else if (nodes.find(claim.nodeId()) == null) {
      unlistedNodes.tell(claim.nodeId(), 0, nowNs);
      if (claim.incarnation() == 0) { // who was let in once may be right, and this list wrong
        sender.answer(claim, fencing.turnAway(claim, view, nowNs));
      }
    } else if (claim.incarnation() == 0) {
      sender.answer(claim, letIn(claim, view, nowNs));
    } else {
      Welcome answer = fencing.know(claim, view, nowNs);
      if (answer != null) {
        sender.answer(claim, answer.whileWaiting(whyNobodyServes));
      }
    }
  }

  private Welcome letIn(Claim claim, View view, long nowNs) {
    long last = register.ledger().lastIncarnation();
    Welcome answer = fencing.answer(claim, view, nowNs);
    if (answer.incarnation() > last) {
      events.letIn(claim.nodeId(), answer.incarnation(), claim.home().label(), nowNs);
    } else if (!answer.isLetIn()) {
      events.turnedAway(claim.nodeId(), answer.reason(), nowNs);
    }
    return answer;
  }
}
