package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeCluster.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.protocol.View;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class EndedProcessTest {
  private static final long PATIENCE_NS = 20 * MS;

  private final FakeCluster cluster =
      new FakeCluster(2, FakeCluster.timings().patienceFloorNs(PATIENCE_NS));

  @BeforeEach
  void start() {
    cluster.makeAllHot();
  }

  @Test
  void shouldReplaceAnExitedPrimaryWithoutWaitingForTheTimeout() {
    cluster.node(0).kill();
    cluster.run(MS / 5);
    cluster.watchdog.onProcess(0, 1, true, cluster.nowNs);
    assertEquals(FakeCluster.BEAT_NS, cluster.runUntilVersion(3, PATIENCE_NS));
    assertEquals(1, cluster.view().primaryId());
    assertTrue(cluster.hasEvent("ended 0"), cluster.events.toString());
  }

  @Test
  void shouldReplaceOnlyAnExitedNodeIfSilenceIsNotSuspected() {
    FakeCluster debugged =
        new FakeCluster(2, FakeCluster.timings().suspectsSilence(false).progressTimeoutNs(0));
    debugged.makeAllHot();
    View before = debugged.view();

    debugged.node(0).kill();
    debugged.run(10_000 * MS);
    assertEquals(before, debugged.view());
    assertTrue(debugged.watchdog.isCalm(debugged.nowNs));

    debugged.watchdog.onProcess(0, 1, true, debugged.nowNs);
    debugged.run(PATIENCE_NS);
    assertEquals(1, debugged.view().primaryId());
  }

  @Test
  void shouldKeepANodeThatSendsHeartbeatsAfterAReportedExit() {
    View before = cluster.view();
    cluster.watchdog.onProcess(0, 1, true, cluster.nowNs);
    cluster.run(2 * PATIENCE_NS);
    assertEquals(before, cluster.view());
  }

  @Test
  void shouldWaitForSilenceOnceANodeHasLivedOnAfterItsEnd() {
    cluster.node(0).kill();
    cluster.watchdog.onProcess(0, 1, true, cluster.nowNs);
    cluster.run(MS);
    cluster.node(0).isRunning = true;
    cluster.run(MS);
    cluster.watchdog.onProcess(0, 1, true, cluster.nowNs);
    cluster.events.clear();
    cluster.node(0).kill();
    cluster.run(PATIENCE_NS / 10);
    assertFalse(cluster.hasEvent("suspected"), cluster.events.toString());
    cluster.run(FakeCluster.BEAT_NS);
    assertTrue(cluster.hasEvent("suspected 0"), cluster.events.toString());
  }

  @Test
  void shouldTakeWhatTheDeadHadUnderWayForNoSignOfLife() {
    cluster.node(0).kill();
    cluster.watchdog.onProcess(0, 1, true, cluster.nowNs);
    cluster.run(MS);
    cluster.beat(cluster.node(0));
    cluster.run(MS);
    assertTrue(cluster.watchdog.isSuspected(0));
    assertFalse(cluster.hasEvent("cleared"), cluster.events.toString());
  }

  @Test
  void shouldRestoreTheTimeoutForAProcessThatIsAliveAfterAll() {
    cluster.watchdog.onProcess(0, 1, true, cluster.nowNs);
    cluster.watchdog.onProcess(0, 1, false, cluster.nowNs);
    assertPatientWith(cluster.node(0));
  }

  @Test
  void shouldApplyTheNormalTimeoutToTheNextProcess() {
    cluster.node(0).restart();
    cluster.run(MS);
    cluster.watchdog.onProcess(0, 1, true, cluster.nowNs);
    assertPatientWith(cluster.node(0));
  }

  @Test
  void shouldTrustHeartbeatsAfterAFalseExitReport() {
    cluster.watchdog.onProcess(0, 1, true, cluster.nowNs);
    cluster.node(0).kill();
    cluster.run(PATIENCE_NS / 5);
    assertTrue(cluster.hasEvent("suspected 0"));
    cluster.node(0).start();
    cluster.run(MS);
    cluster.events.clear();
    assertPatientWith(cluster.node(0));
  }

  private void assertPatientWith(FakeNode node) {
    node.kill();
    cluster.run(PATIENCE_NS / 2);
    assertFalse(cluster.hasEvent("suspected"), cluster.events.toString());
    assertFalse(cluster.watchdog.isSuspected(node.id));
  }
}
