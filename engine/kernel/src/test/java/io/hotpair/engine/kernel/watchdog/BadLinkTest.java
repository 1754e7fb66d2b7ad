package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeCluster.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.watchdog.suspicion.WatchdogTimings;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that the watchdog tells a bad link from a busy node (N3). */
class BadLinkTest {
  private final FakeCluster cluster = new FakeCluster(2, new WatchdogTimings().settlingNs(0));
  private final FakeNode primary = cluster.node(0);
  private final FakeNode hot = cluster.node(1);

  @BeforeEach
  void start() {
    cluster.nodes.forEach(node -> node.bytesPerBeat = 0);
    cluster.makeAllHot();
    primary.committed = primary.held;
  }

  @Test
  void shouldRemoveAStandbyThatReceivesNoRecords() {
    primary.held++;
    cluster.run(55 * MS);
    assertMembers(primary, hot);
    cluster.run(10 * MS);
    assertMembers(primary);
    assertTrue(cluster.hasEvent("stuck 1 LINK"));
  }

  @Test
  void shouldRemoveAStandbyWhoseLinkIsThrottled() {
    fallBehind(100, 0);
    assertMembers(primary);
  }

  @Test
  void shouldKeepAStandbyWhoseLinkCarriesMuch() {
    hot.receivedBytes = Integer.MAX_VALUE - 1_000_000;
    fallBehind(10_000, 0);
    assertMembers(primary, hot);
  }

  @Test
  void shouldKeepAStandbyThatIsBusyApplying() {
    fallBehind(100, 1);
    assertMembers(primary, hot);
  }

  @Test
  void shouldRemoveAStandbyWhoseAcksAreLost() {
    hot.reachesNodes = false;
    hot.held = ++primary.held;
    cluster.run(90 * MS);
    assertMembers(primary);
  }

  @Test
  void shouldReplaceAPrimaryThatReceivesNothing() {
    hot.reachesNodes = false;
    primary.watchdogSilentNs = 30 * MS;
    primary.held++;
    cluster.run(90 * MS);
    assertMembers(hot);
  }

  @Test
  void shouldKeepAPrimaryThatReportsSilenceAfterEachSlowFsync() {
    hot.reachesNodes = false;
    primary.watchdogSilentNs = 25 * MS;
    for (int fsync = 0; fsync < 20; fsync++) {
      primary.committed = primary.applied = hot.held = ++primary.held;
      cluster.run(25 * MS);
    }
    assertMembers(primary, hot);
  }

  @Test
  void shouldNotCountAStallOfThePrimary() {
    primary.held++;
    cluster.run(MS);
    primary.kill();
    cluster.run(90 * MS);
    primary.start();
    cluster.run(20 * MS);
    assertMembers(primary, hot);
  }

  @Test
  void shouldKeepAnIdleStandby() {
    cluster.run(500 * MS);
    assertMembers(primary, hot);
  }

  private void fallBehind(int recordBytes, int unapplied) {
    for (int i = 0; i < 500; i++) {
      primary.held += 3;
      hot.held++;
      hot.receivedBytes = (hot.receivedBytes + recordBytes) & Integer.MAX_VALUE;
      hot.committed = hot.held;
      hot.applied = hot.held - unapplied;
      primary.committed = hot.held;
      primary.applied = hot.held;
      cluster.run(MS);
    }
  }

  private void assertMembers(FakeNode... nodes) {
    assertEquals(FakeCluster.members(nodes), cluster.view().members(), cluster.events::toString);
  }
}
