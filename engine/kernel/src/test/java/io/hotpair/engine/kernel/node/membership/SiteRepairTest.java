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
    protocol = new ReplicaProtocol(nodeId, epochs, ProtocolSettings.DEFAULT, Durability.MAPPED);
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

  /** Returns when the node stops, if the other one has the state from the given time on. */
  private long stopOf(int nodeId, int otherId, long caughtUpNs) {
    corrupt(nodeId, 0b1100);
    long nowNs = 0;
    while (!isDueBeside(otherId, 1, nowNs < caughtUpNs ? COMMITTED - 1 : COMMITTED, nowNs)) {
      nowNs++;
      assertTrue(nowNs < 10 * DELAY_NS, "the node never stops");
    }
    return nowNs;
  }

  @Test
  void shouldGiveTheNodesDifferentTurnsHoweverOftenTheyRetry() {
    assertEquals(300, stopOf(2, 3, 0));
    assertEquals(450, stopOf(3, 2, 0));
    assertEquals(600, stopOf(2, 3, 500));
    assertEquals(750, stopOf(3, 2, 500));
  }

  @Test
  void shouldNotCountANodeThatIsDownOrRepairingItself() {
    corrupt(2, 0b1100);
    assertFalse(isDueBeside(3, 1, COMMITTED, 0));
    assertFalse(isDueBeside(3, 1, COMMITTED, DELAY_NS - 1));
    assertFalse(isDue(DELAY_NS), "node 3 has just stopped");
    assertFalse(isDueBeside(3, 2, 10, 2 * DELAY_NS), "node 3 is catching up");

    assertTrue(isDueBeside(3, 2, COMMITTED, 3 * DELAY_NS));
  }
}
