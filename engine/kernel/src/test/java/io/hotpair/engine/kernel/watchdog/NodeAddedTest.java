package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeSite.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.protocol.View;
import org.junit.jupiter.api.Test;

/** Tests nodes that the register does not list, and adding a node to the list. */
class NodeAddedTest {
  @Test
  void shouldDecideNothingWithARegisterThatANodeOutsideItKnowsToBeOld() {
    FakeSite site = FakeSite.whole(2);
    View old = site.view();
    NodeReport left = new NodeReport().from(7, NodeRole.PRIMARY, 1).adopted(old.version() + 3, 9);
    site.watchdog.onHeartbeat(left.follows(site.register.id(), 0), site.nowNs);
    site.kill(old.primaryId());
    site.run(SECOND);
    assertEquals(old, site.view());
    assertTrue(site.hasEvent("waiting", "[" + old.primaryId() + "]"), site.events::toString);
  }

  @Test
  void shouldNotHeedANodeOfTheRegisterBefore() {
    FakeSite site = FakeSite.whole(2);
    View pair = site.view();
    NodeReport lost = new NodeReport().from(7, NodeRole.PRIMARY, 1).adopted(pair.version() + 3, 9);
    site.watchdog.onHeartbeat(lost.follows(site.register.id() - 1, 0), site.nowNs);
    site.kill(pair.primaryId());
    site.run(SECOND);
    assertEquals(1 - pair.primaryId(), site.view().primaryId());
  }

  @Test
  void shouldRegisterANewNodeOnceEveryMemberListsIt() {
    FakeSite site = FakeSite.whole(2);
    View pair = site.view();
    FakeProcess added = site.start(2, new FakeDirectory(new FakeHost("host-2"), "/node-2"));
    site.run(SECOND);
    assertTrue(added.refusal.contains("list only nodes [0, 1]"), added.refusal);

    site.register.list(2);
    site.startWatchdog();
    site.run(SECOND);
    assertEquals(pair, site.view());
    assertTrue(added.refusal.contains("do not list node 2"), added.refusal);

    for (int id = 0; id < 2; id++) {
      site.kill(id);
      site.run(SECOND);
      site.start(id);
      site.run(2 * SECOND);
    }
    assertEquals(3, site.view().members().size(), site.events::toString);
    assertTrue(added.isMember());
  }
}
