package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeCluster.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.watchdog.status.AwaitedNode;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision;
import io.hotpair.engine.kernel.watchdog.status.Remedy;
import io.hotpair.engine.kernel.watchdog.status.WatchdogState;
import io.hotpair.engine.protocol.View;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Faults that are never repaired: service must resume (L1), or a remedy must work (L2). */
class PermanentFaultsTest {
  @Test
  void shouldKeepTheLaggingStandbyIfThePrimaryCannotReceiveViews() {
    FakeCluster cluster = FakeCluster.allHot(2);
    cluster.node(0).watchdogSilentNs = Long.MAX_VALUE;
    cluster.node(0).held += 10;

    cluster.run(1_100 * MS);

    assertEquals(new View(3, 2, 1, FakeCluster.members(cluster.node(1))), cluster.view());
  }

  @Test
  void shouldRemoveTheLaggingStandbyIfNeitherNodeReceivesViews() {
    FakeCluster cluster = FakeCluster.allHot(2);
    cluster.nodes.forEach(node -> node.watchdogSilentNs = Long.MAX_VALUE);
    cluster.node(0).held += 10;

    cluster.run(1_100 * MS);

    assertEquals(new View(3, 1, 0, FakeCluster.members(cluster.node(0))), cluster.view());
  }

  @Test
  void shouldTakeOverFromAWatchdogThatSendsViewsButPerformsNoFailover() {
    FakeSite site = FakeSite.whole(2);
    StoredView last = site.register.kept(site.view());
    site.register = site.register.lost();
    site.startWatchdog();
    runWithViewsOfDeafWatchdog(site, last);
    assertEquals(WatchdogState.STANDBY, site.watchdog.state());

    site.kill(0);
    site.start(0);
    runWithViewsOfDeafWatchdog(site, last);

    assertTrue(site.node(1).isPrimary(), site.events::toString);
  }

  private static void runWithViewsOfDeafWatchdog(FakeSite site, StoredView view) {
    for (int ms = 0; ms < 500; ms++) {
      site.node(1).onView(view, site.nowNs);
      site.run(MS);
    }
  }

  @Test
  void shouldNotAskForTheStartOfNodesThatRunButBelongToNoCluster() {
    FakeSite site = new FakeSite(2);
    site.register = site.register.lost();
    site.startWatchdog();
    FakeProcess running = new FakeProcess(0, 1, site.directories[0], List.of(0, 1));

    for (int ms = 0; ms < 500; ms++) {
      site.watchdog.onClaim(running.request(), site.nowNs);
      site.run(MS);
    }

    assertEquals(
        List.of(
            new Remedy.StartNodes(List.of(AwaitedNode.anyProcess(1))), new Remedy.CreateRegister()),
        site.watchdog.blocker().orElseThrow().remedies());
  }

  @Test
  void shouldBeAbleToPromoteANewProcessAfterTheRegisterWasAccepted() {
    FakeSite site = FakeSite.whole(2);
    site.killAll();
    site.register = site.register.copiedElsewhere();
    site.startWatchdog();
    site.watchdog.carryOut(
        new OperatorDecision(OperatorDecision.Kind.ACCEPT_REGISTER, -1, site.view().version()),
        site.nowNs);
    FakeProcess running =
        new FakeProcess(0, 1, new FakeDirectory(site.hosts[0], "/empty"), List.of(0, 1));

    for (int ms = 0; ms < 500; ms++) {
      site.watchdog.onClaim(running.request(), site.nowNs);
      site.run(MS);
    }

    assertEquals(0, site.watchdog.planPromotion(-1, site.nowNs).decision().nodeId());
  }
}
