package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeSite.MS;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.NodeRole;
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

/** The standby watchdog of the second site (X4). */
class DistantWatchdogTest {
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
}
