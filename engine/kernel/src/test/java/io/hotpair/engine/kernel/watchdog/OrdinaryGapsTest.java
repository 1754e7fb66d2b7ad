package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeCluster.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class OrdinaryGapsTest {
  /**
   * A gap below the minimum timeout, so that no node is suspected, but above it once the margin is
   * applied.
   */
  private static final long GAP_NS = 1_500_000;

  private static final long FORGOTTEN_NS = 1_100 * MS;

  private final FakeCluster cluster = FakeCluster.allHot(2);

  /** Causes three gaps, because the two longest are never learned. */
  private void gaps(int nodeId) {
    for (int i = 0; i < 3; i++) {
      cluster.node(nodeId).reachesWatchdog = false;
      cluster.run(GAP_NS);
      cluster.node(nodeId).reachesWatchdog = true;
      cluster.run(MS);
    }
  }

  private void startOtherAgain() {
    cluster.node(1).restart();
    cluster.run(10 * MS);
  }

  private long patienceNs() {
    return cluster.watchdog.node(0).patienceNs(cluster.nowNs);
  }

  @Test
  void shouldLearnGapsWhileFullyRedundant() {
    gaps(0);
    cluster.run(FORGOTTEN_NS);
    assertTrue(patienceNs() > 2 * GAP_NS, "patience " + patienceNs());
  }

  @Test
  void shouldForgetSoonWhatItSawWhileAnotherNodeStarted() {
    startOtherAgain();
    gaps(0);
    assertTrue(patienceNs() > 2 * GAP_NS, "as long as it is recent: " + patienceNs());
    cluster.admit(1);
    cluster.run(FORGOTTEN_NS);
    assertEquals(2, cluster.view().members().size());
    assertEquals(cluster.timings.patienceFloorNs(), patienceNs());
  }

  @Test
  void shouldForgetSoonWhatItSawWhenAnotherNodeHadJustCome() {
    startOtherAgain();
    cluster.admit(1);
    cluster.run(2 * MS);
    assertEquals(2, cluster.view().members().size());
    gaps(0);
    assertTrue(patienceNs() > 2 * GAP_NS, "as long as it is recent: " + patienceNs());
    cluster.run(FORGOTTEN_NS);
    assertEquals(cluster.timings.patienceFloorNs(), patienceNs());
  }

  @Test
  void shouldStillKnowWhatItLearnedWhenAnotherNodeWasAwayForLong() {
    gaps(0);
    cluster.node(1).kill();
    cluster.run(3 * cluster.timings.patienceWindowNs());
    assertTrue(patienceNs() > 2 * GAP_NS, "patience " + patienceNs());
  }

  @Test
  void shouldNotRaiseTheTimeoutAfterAFalseSuspicionOfALoneNode() {
    cluster.node(1).kill();
    cluster.run(10 * MS);
    cluster.node(1).restart();
    cluster.run(10 * MS);
    cluster.node(0).isRunning = false;
    cluster.run(3 * MS);
    cluster.node(0).isRunning = true;
    cluster.run(MS);
    assertTrue(cluster.hasEvent("cleared 0"), cluster.events.toString());
    cluster.admit(1);
    cluster.run(FORGOTTEN_NS);
    assertEquals(cluster.timings.patienceFloorNs(), patienceNs());
  }
}
