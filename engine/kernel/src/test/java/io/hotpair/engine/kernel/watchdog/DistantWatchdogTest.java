package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeSite.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.model.ProcessIds;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeTable;
import io.hotpair.engine.kernel.watchdog.suspicion.Suspicion;
import io.hotpair.engine.kernel.watchdog.suspicion.WatchdogTimings;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The standby watchdog of the second site (X1, X4). */
class DistantWatchdogTest {
  private static final int WEST_WATCHDOG = ProcessIds.watchdog(1);

  private final WatchdogTimings timings = FakeCluster.timings();
  private final long pollNs = timings.takeoverPatienceNs() / 4;

  @Test
  void shouldMeasureSilenceInRealTimeThoughItDeclinesMostHeartbeats() {
    NodeTable nodes = new NodeTable(new TreeSet<>(Set.of(0, 1)), timings, 0);
    Suspicion suspicion = new Suspicion(nodes, timings, new RecordedEvents(new ArrayList<>()), 0);
    View view = new View(1, 1, 0, List.of(new Member(0, 1), new Member(1, 1)));
    nodes.paceAll();
    suspicion.onReport(nodes.get(0), beat(0, 0), view, 0);
    long timeoutNs = nodes.get(0).patienceNs(0);

    for (long nowNs = 0; nowNs < timeoutNs + 3 * pollNs; nowNs += MS / 10) {
      if (nowNs % pollNs == 0) {
        suspicion.onReport(nodes.get(1), beat(1, nowNs), view, nowNs);
      }
      suspicion.onTick(view, nowNs);
      assertFalse(nowNs <= timeoutNs && nodes.get(0).isSuspected());
    }

    assertTrue(nodes.get(0).isSuspected());
    assertFalse(nodes.get(1).isSuspected());
  }

  private static NodeReport beat(int nodeId, long nowNs) {
    return new NodeReport().from(nodeId, NodeRole.HOT, 1).beat(1 + nowNs / 1_000, nowNs);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldDeposeTheOtherSitesWatchdogOnlyWhileAllMembersAnswer(boolean isPrimaryLost) {
    FakeSite site = handingOver();
    int primaryId = site.view().primaryId();
    site.register = site.register.lost();
    site.roster = new Roster(Set.of(), 2, 1, FakeProcess.FIRST_WIRE, false, site.roster.sites());
    site.startWatchdog();
    site.run(pollNs + pollNs / 2);
    if (isPrimaryLost) {
      site.kill(primaryId);
    }

    long ballot = 0;
    for (long endNs = site.nowNs + 2 * pollNs; site.nowNs < endNs; site.run(1)) {
      ballot = Math.max(ballot, site.askedBallot());
    }

    assertEquals(isPrimaryLost, ballot == 0);
  }

  @Test
  void shouldKeepNoHistoryWhileItHandsOver() {
    FakeSite site = handingOver();
    long version = site.view().version();

    IllegalStateException refusal =
        assertThrows(
            IllegalStateException.class, () -> site.watchdog.history().keep(version, site.nowNs));

    assertTrue(refusal.getMessage().startsWith("a site switch has not ended"), refusal::getMessage);
    assertTrue(site.register.metadata().timeline().isRoot());
  }

  private static FakeSite handingOver() {
    FakeSite site = FakeSite.withInactive(new Site("west", 0b1100 | 1L << WEST_WATCHDOG));
    for (FakeProcess process : site.processes) {
      process.followedTo = site.directories[site.view().primaryId()].journal.sequence();
      site.watchdog.sites().watch().onReport(process.nodeId, 0, 0, "", 3 * MS);
    }
    site.run(10 * MS);
    site.watchdog.sites().switchTo("west", site.nowNs);
    site.run(10 * MS);
    site.watchdog.onSpeaks(WEST_WATCHDOG, 1, 6, 6, site.nowNs);
    site.run(MS);
    assertEquals(SiteState.Phase.HANDING_OVER, site.register.metadata().siteState().phase());
    return site;
  }
}
