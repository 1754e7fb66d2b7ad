package io.hotpair.engine.internal.node;

import io.hotpair.engine.internal.protocol.RuleVersions;
import io.hotpair.engine.internal.session.ReplicatedState;
import io.hotpair.engine.internal.session.RulesRecord;
import io.hotpair.engine.protocol.View;

/**
 * The rules by which what is in the journal is applied. A new pair begins with the newest that its
 * first primary can apply. Later ones wait until every node of the pair can, but for those that an
 * operator gives up: so nodes are upgraded one by one, and there is a way back until the last one
 * is. Who cannot apply those in force is not admitted. Sequencing thread.
 */
final class RulesInForce {
  private static final long ALL = -1;

  private final RuleVersions applicable;
  private final ReplicaProtocol protocol;
  private final SlotPublisher publisher;
  private final UpgradeRule upgrade;
  private final NodeEvents events;
  private RulesAwaited awaited = RulesAwaited.NOTHING;
  private RuleVersions journaled = RuleVersions.FIRST;
  private RuleVersions underWay = RuleVersions.FIRST;
  private long underWayInEpoch;

  /** Applicable is what this node can apply. */
  RulesInForce(
      int nodeId,
      RuleVersions applicable,
      ReplicaProtocol protocol,
      SlotPublisher publisher,
      NodeEvents events) {
    this.applicable = applicable;
    this.protocol = protocol;
    this.publisher = publisher;
    this.events = events;
    upgrade = new UpgradeRule(nodeId, applicable, protocol.peers());
  }

  /** The first record of a new pair is on its way; this one is the next. */
  void begin(View view) {
    raise(upgrade.highest(view, journaled, ALL), view);
  }

  /** Raises them if it is time. While somebody is admitted it waits for that to end. */
  void onTick() {
    if (journaled.equals(applicable) || !protocol.isSequencing()) {
      tell(RulesAwaited.NOTHING);
    } else if (!protocol.isAdmitting() && !isRaising()) {
      long without = protocol.peers().givenUp(applicable);
      raise(upgrade.highest(protocol.view(), journaled, without), protocol.view());
      tellWhoIsAwaited();
    }
  }

  private void raise(RuleVersions next, View view) {
    if (!next.equals(journaled) && publisher.rules(next, journaled)) {
      underWay = next;
      underWayInEpoch = view.epoch();
    }
  }

  private boolean isRaising() {
    return underWayInEpoch == protocol.view().epoch();
  }

  private void tellWhoIsAwaited() {
    boolean isKnown =
        awaited.away() == upgrade.away()
            && awaited.older() == upgrade.older()
            && awaited.inForce().equals(journaled);
    if ((upgrade.away() | upgrade.older()) == 0) {
      tell(RulesAwaited.NOTHING);
    } else if (!isKnown) {
      tell(new RulesAwaited(applicable, journaled, upgrade.away(), upgrade.older()));
    }
  }

  private void tell(RulesAwaited now) {
    if (now != awaited) {
      awaited = now;
      events.onRulesAwaited(now);
    }
  }

  /** Whether a node may be admitted: it can apply what is in force, or about to be. */
  boolean isApplicableTo(int newcomerId, long newcomerIncarnation) {
    return protocol
        .peers()
        .rules(newcomerId, newcomerIncarnation)
        .covers(isRaising() ? underWay : journaled);
  }

  RuleVersions inForce() {
    return journaled;
  }

  /** Whether all nodes know what a link is. */
  boolean areLinksCarried() {
    return journaled.hotpair() >= ReplicatedState.LINKS_ARE_CARRIED;
  }

  /** Whether all nodes know what a sequenced question is. */
  boolean areQueriesSequenced() {
    return journaled.hotpair() >= ReplicatedState.QUERIES_ARE_SEQUENCED;
  }

  /** Whether every node can apply a SESSION_NAME record. */
  boolean areNamesSupported() {
    return journaled.hotpair() >= ReplicatedState.SESSIONS_HAVE_NAMES;
  }

  /** A RULES record is in the journal. */
  void onJournaled(RingSlot slot) {
    set(RulesRecord.next(slot.buffer(), slot.offset()));
  }

  /** A RULES record was cut. */
  void onUndone(RingSlot slot) {
    set(RulesRecord.former(slot.buffer(), slot.offset()));
  }

  /** A snapshot is in place of the records before. */
  void set(RuleVersions versions) {
    underWayInEpoch = 0;
    if (!versions.equals(journaled)) {
      journaled = versions;
      events.onRules(versions);
    }
  }
}
