package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeCluster.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GrayFailureTest {
  private final FakeCluster cluster = FakeCluster.allHot(2);
  private final FakeNode primary = cluster.node(0);
  private final FakeNode hot = cluster.node(1);

  private void runMoving(long forMs, FakeNode... moving) {
    for (long i = 0; i < forMs; i++) {
      for (FakeNode node : moving) {
        node.held++;
        node.applied++;
      }
      cluster.run(MS);
    }
  }

  @Test
  void shouldDropAHotStandbyWhoseJournalDoesNotGrowWhileThePrimarysDoes() {
    runMoving(900, primary);
    assertEquals(2, cluster.view().version());
    runMoving(200, primary);
    assertEquals(new View(3, 1, 0, FakeCluster.members(primary)), cluster.view());
    assertTrue(cluster.hasEvent("stuck 1"), cluster.events.toString());
  }

  @Test
  void shouldDropAHotNodeWhenThePrimaryWaitsForItsHold() {
    primary.held += 10;
    cluster.run(1_100 * MS);
    assertEquals(new View(3, 1, 0, FakeCluster.members(primary)), cluster.view());
    assertTrue(cluster.hasEvent("stuck 1 JOURNAL"));
  }

  @Test
  void shouldKeepAHotNodeThatIsBehindButMoves() {
    primary.held += 10_000;
    runMoving(3_000, hot, primary);
    assertEquals(2, cluster.view().version());
  }

  @Test
  void shouldKeepEverybodyWhenNothingHappens() {
    cluster.run(5_000 * MS);
    assertEquals(2, cluster.view().version());
    assertFalse(cluster.hasEvent("stuck"));
  }

  @Test
  void shouldReplaceAPrimaryThatDoesNotApplyWhatTheHotNodeApplied() {
    primary.held += 10;
    hot.held = primary.held;
    hot.applied = hot.held;
    cluster.run(1_100 * MS);
    assertEquals(new View(3, 2, 1, FakeCluster.members(hot)), cluster.view());
    assertTrue(cluster.hasEvent("stuck 0 APPLY"), cluster.events.toString());
  }

  @ParameterizedTest
  @ValueSource(longs = {0, 5})
  void shouldDropAHungStandbyWhoseAcksAreLost(long appliedBeforeItHung) {
    primary.committed = primary.held;
    primary.applied = primary.held;
    hot.applied = primary.held + appliedBeforeItHung;
    primary.held += 10;
    hot.held = primary.held;
    hot.committed = hot.held;
    cluster.run(1_100 * MS);
    assertEquals(new View(3, 1, 0, FakeCluster.members(primary)), cluster.view());
    assertTrue(cluster.hasEvent("stuck 1 APPLY"), cluster.events.toString());
  }

  @Test
  void shouldKeepBothMembersWhileTheyApplyTheSameSlowOperation() {
    primary.held += 10;
    hot.held = primary.held;
    primary.committed = primary.held;
    hot.committed = hot.held;
    cluster.run(5_000 * MS);
    assertEquals(2, cluster.view().version());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void shouldDropAStandbyThatBlocksAllCommitsOnlyIfThePrimaryDoesNotReceiveIt(boolean isReceived) {
    FakeCluster three = FakeCluster.allHot(3);
    for (int id = 0; id < 3; id++) {
      three.node(id).held = 10;
      three.node(id).committed = 0;
    }
    three.node(1).reachesNodes = isReceived;
    three.run(1_100 * MS);

    assertEquals(isReceived, three.view().incarnationOf(1) != 0);
    assertEquals(isReceived ? 3 : 2, three.view().members().size());
    assertEquals(!isReceived, three.hasEvent("stuck 1 LINK"), three.events.toString());
  }

  @Test
  void shouldDropAMemberThatDoesNotAdoptTheView() {
    FakeCluster three = FakeCluster.allHot(3);
    three.node(1).hearsWatchdog = false;
    three.node(2).kill();
    three.run(1_100 * MS);
    assertEquals(new View(5, 1, 0, FakeCluster.members(three.node(0))), three.view());
    assertTrue(three.hasEvent("stuck 1 VIEW"), three.events.toString());
  }

  @Test
  void shouldKeepALoneMemberHoweverStuckItIs() {
    hot.kill();
    cluster.run(10 * MS);
    View alone = cluster.view();
    hot.restart();
    hot.applied = 1_000_000;
    cluster.run(3_000 * MS);
    assertEquals(alone, cluster.view());
  }

  @Test
  void shouldLookAtNoProgressWhenTheTimeoutIsZero() {
    FakeCluster off = new FakeCluster(2, FakeCluster.timings().progressTimeoutNs(0));
    off.makeAllHot();
    off.node(0).held += 10;
    off.run(5_000 * MS);
    assertEquals(2, off.view().version());
  }

  @Test
  void shouldDropOnlyOneWhenEachMemberLagsInItsOwnWay() {
    primary.held += 10;
    hot.applied += 5;
    cluster.run(1_200 * MS);
    assertEquals(3, cluster.view().version());
    assertEquals(1, cluster.view().members().size());
    assertFalse(cluster.watchdog.isSuspected(0));
    assertFalse(cluster.watchdog.isSuspected(1));
  }

  @Test
  void shouldDropAStuckMemberWhileAnotherNodeKeepsJoiningAndCrashing() {
    FakeCluster three = FakeCluster.allHot(3);
    three.node(0).held += 10;
    for (int i = 0; i < 4; i++) {
      three.node(2).restart();
      three.run(300 * MS);
      three.admit(2);
      three.run(100 * MS);
    }

    assertEquals(FakeCluster.members(three.node(0), three.node(2)), three.view().members());
    assertTrue(three.hasEvent("stuck 1 JOURNAL"), three.events.toString());
  }

  @Test
  void shouldKeepBothStandbysIfTheirPrimaryIsCutOff() {
    FakeCluster three = FakeCluster.allHot(3);
    three.node(0).held += 10;
    three.node(0).hearsWatchdog = false;
    three.node(0).watchdogSilentNs = 5_000 * MS;
    three.run(1_100 * MS);

    assertEquals(FakeCluster.members(three.node(1), three.node(2)), three.view().members());
  }

  @Test
  void shouldRestartTheTimeoutWhenTheViewChanges() {
    runMoving(900, primary);
    cluster.watchdog.onAdmitRequest(
        new PeerMessage.AdmitRequest(new Member(0, primary.incarnation), 2, new Member(1, 99)),
        cluster.nowNs);
    runMoving(900, primary);
    assertEquals(3, cluster.view().version());
    runMoving(200, primary);
    assertEquals(4, cluster.view().version());
  }
}
