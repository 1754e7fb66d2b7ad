package io.hotpair.engine.kernel.node.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import io.hotpair.journal.record.EpochTable;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The nodes of the inactive site repair themselves one at a time (X3). Node 0 is the primary. */
class SiteRepairTest {
  private static final long SILENCE_NS = 100;
  private static final long DELAY_NS = 300;
  private static final long VERSION = 5;
  private static final long COMMITTED = 40;

  private ReplicaProtocol protocol;
  private RepairTrigger trigger;

  private void corrupt(int nodeId, long inactiveNodes) {
    EpochTable epochs = new EpochTable();
    epochs.restore(VERSION, 1);
    epochs.restoreEnd(COMMITTED);
    protocol = new ReplicaProtocol(nodeId, epochs, ProtocolSettings.DEFAULT);
    Sites sites = new Sites(List.of(new Site("east", 0b1), new Site("west", inactiveNodes)));
    protocol.sites().configure(sites, () -> StoredView.NONE);
    protocol.onRegistered(1);
    protocol.onStart(COMMITTED);
    protocol.installView(new View(VERSION, VERSION, 0, List.of(new Member(0, 1))));
    assertEquals(NodeRole.INACTIVE, protocol.role());
    trigger = new RepairTrigger(protocol, IllegalStateException::new, SILENCE_NS, DELAY_NS);
  }

  private boolean isDue(long nowNs) {
    protocol.isNewerView(protocol.self().nodeId(), 1, VERSION, nowNs);
    protocol.peers().onHeard(0, 1, nowNs);
    protocol.peers().onBeat(0, 1, nowNs, VERSION);
    return trigger.due(nowNs) != null;
  }

  private boolean isDueBeside(int nodeId, long incarnation, long applied, long nowNs) {
    protocol.peers().onHeard(nodeId, incarnation, nowNs);
    protocol.peers().onApplied(nodeId, incarnation, applied, applied);
    return isDue(nowNs);
  }

  @Test
  void shouldStopTheOnlyNodeOfASite() {
    corrupt(2, 0b0100);
    assertTrue(isDue(1_000));
  }

  @Test
  void shouldStopTheFirstNodeOnceTheOtherHasTheState() {
    corrupt(2, 0b1100);
    assertFalse(isDue(0));
    assertFalse(isDue(DELAY_NS), "node 3 is down");
    assertFalse(isDueBeside(3, 1, 0, 1_000));
    assertFalse(isDueBeside(3, 1, COMMITTED - 1, 1_000 + DELAY_NS));

    assertFalse(isDueBeside(3, 1, COMMITTED, 2_000));
    assertTrue(isDueBeside(3, 1, COMMITTED, 2_000 + DELAY_NS));
  }

  @Test
  void shouldNotCountANodeThatHasJustStopped() {
    corrupt(2, 0b1100);
    assertFalse(isDueBeside(3, 1, COMMITTED, 0));
    assertFalse(isDueBeside(3, 1, COMMITTED, DELAY_NS - SILENCE_NS / 2));
    assertFalse(isDue(DELAY_NS));
  }

  @Test
  void shouldStopTheSecondNodeOnlyAfterTheFirstHasRepairedItself() {
    corrupt(3, 0b1100);
    assertFalse(isDueBeside(2, 1, COMMITTED, 0));
    assertFalse(isDueBeside(2, 1, COMMITTED, DELAY_NS), "it is node 2's turn");
    assertFalse(isDueBeside(2, 2, 10, 2 * DELAY_NS), "node 2 is catching up");

    assertFalse(isDueBeside(2, 2, COMMITTED, 3_000));
    assertTrue(isDueBeside(2, 2, COMMITTED, 3_000 + 2 * DELAY_NS));
  }
}
