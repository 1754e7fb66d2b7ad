package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeSite.MS;
import static io.hotpair.engine.kernel.watchdog.FakeSite.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Ballot;
import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision;
import io.hotpair.engine.kernel.watchdog.status.Remedy;
import io.hotpair.engine.kernel.watchdog.status.SpentDecisionException;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a watchdog with a missing or outdated register continues from the views that the nodes
 * have stored.
 */
class TakeoverTest {
  /** Restarts the watchdog with an empty directory, as after the loss of its disk. */
  private static void loseRegister(FakeSite site) {
    site.register = site.register.lost();
    site.startWatchdog();
  }

  private static void assertGoesOnWithout(FakeSite site, int nodeId) {
    site.kill(nodeId);
    site.run(SECOND);
    assertTrue(site.node(1 - nodeId).isPrimary(), site.events.toString());
    site.start(nodeId);
    site.run(SECOND);
    assertTrue(site.isWhole(), site.events.toString());
  }

  @Test
  void shouldRebuildALostRegisterWhileTheClusterServes() {
    FakeSite site = FakeSite.whole(2);
    View before = site.view();
    ClusterConfiguration configuration = site.register.metadata().configuration();
    loseRegister(site);
    site.run(SECOND);
    assertEquals(before.members(), site.view().members());
    assertEquals(before.epoch(), site.view().epoch(), "clients notice nothing");
    assertEquals(before.primaryId(), site.view().primaryId());
    assertEquals(configuration, site.register.metadata().configuration());
    assertTrue(site.isWhole(), site.events.toString());
    assertGoesOnWithout(site, 0);
  }

  @Test
  void shouldRebuildALostRegisterAfterAllProcessesExited() {
    FakeSite site = FakeSite.whole(2);
    site.killAll();
    loseRegister(site);
    site.run(SECOND);
    site.startAll();
    site.run(SECOND);
    assertTrue(site.isWhole(), site.events.toString());
    assertGoesOnWithout(site, site.view().primaryId());
  }

  @Test
  void shouldTakeTheValuesOfAPromotedNodeThatHasMissedAChange() {
    FakeSite site = FakeSite.whole(2);
    FakeProcess missed = site.reconfigureWithoutNode1();
    loseRegister(site);
    site.run(MS); // the standby receives node 0's last response
    site.kill(0);
    missed.isRunning = true;
    site.run(SECOND);

    assertForced(site, OperatorDecision.UNNAMED);
    assertEquals(missed.configuration, site.register.metadata().configuration());
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void shouldFinishAChangeOfTheConfigurationWhereverATakeoverInterruptsIt(int first) {
    ClusterConfiguration next = new ClusterConfiguration(4096, 32, 64);
    Set<Long> registeredAtTakeover = new TreeSet<>();
    boolean wasFinished = false;
    for (long delayNs = 0; !wasFinished; delayNs += MS / 2) {
      assertTrue(delayNs < SECOND, "the change never finishes by itself");
      FakeSite site = FakeSite.whole(2);
      long committed = site.directories[0].journal.sequence();
      site.killAll();
      site.run(SECOND);
      site.start(first).configuration = next;
      site.run(SECOND);
      site.start(1 - first).configuration = next;
      site.run(delayNs);
      wasFinished = site.isWhole();
      registeredAtTakeover.add(
          site.processes.stream().filter(each -> each.isRunning && each.incarnation > 0).count());

      loseRegister(site);
      site.run(2 * SECOND);

      String history = "after " + delayNs + " ns: " + site.events;
      assertTrue(site.isWhole(), history);
      assertEquals(next, site.register.metadata().configuration(), history);
      assertTrue(site.directories[site.view().primaryId()].journal.sequence() > committed, history);
    }
    assertEquals(Set.of(0L, 1L, 2L), registeredAtTakeover);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void shouldStopNoMemberWithAnOldCopyOfTheRegister(int first) {
    FakeSite site = FakeSite.whole(2);
    loseRegister(site);
    site.run(SECOND);
    MemoryRegister copy = site.register.backup();
    assertGoesOnWithout(site, 0);
    assertGoesOnWithout(site, 1);
    List<Member> members = site.view().members();

    site.register = copy;
    site.startWatchdog();
    for (FakeProcess member : List.of(site.node(first), site.node(1 - first))) {
      site.watchdog.onClaim(member.request().as(member.incarnation), site.nowNs);
      assertEquals("", member.refusal);
    }
    site.run(SECOND);
    assertEquals(members, site.view().members());
  }

  @Test
  void shouldWaitForAMemberThatCannotBeAsked() {
    FakeSite site = FakeSite.whole(2);
    site.kill(0);
    loseRegister(site);
    site.run(SECOND);
    assertEquals(0, site.view().version());
    assertTrue(site.hasEvent("waiting", "[0]"), site.events.toString());
    site.start(0, new FakeDirectory(site.hosts[0], "/empty"));
    site.run(SECOND);
    assertEquals(0, site.view().version(), "that is another directory than the one that served");
    site.kill(0);
    site.start(0);
    site.run(SECOND);
    assertTrue(site.isWhole(), site.events.toString());
  }

  @Test
  void shouldForceANodeWhereAMemberIsGoneForGoodAsWell() {
    assertForcedWithoutRegister(FakeSite.whole(2), OperatorDecision.UNNAMED);
  }

  private static void assertForcedWithoutRegister(FakeSite site, long version) {
    site.killAll();
    loseRegister(site);
    site.start(1);
    site.run(SECOND);
    assertForced(site, version);
  }

  private static void assertForced(FakeSite site, long version) {
    OperatorDecision force = new OperatorDecision(OperatorDecision.Kind.FORCE, 1, version);
    for (int i = 0; i < 100 && !site.node(1).isPrimary(); i++) {
      try {
        site.watchdog.carryOut(force, site.nowNs);
      } catch (IllegalStateException e) {
        // Retry until the decision applies.
      }
      site.run(10 * MS);
    }
    assertTrue(site.node(1).isPrimary(), site.events.toString());
  }

  @Test
  void shouldNotTakeOverWhileAMemberReachesTheActiveWatchdog() {
    FakeSite site = FakeSite.whole(2);
    MemoryRegister register = site.register;
    WatchdogProtocol deciding = site.watchdog;
    loseRegister(site);
    WatchdogProtocol standby = site.watchdog;
    for (int i = 0; i < 100; i++) {
      site.run(10 * MS);
      site.processes.forEach(process -> process.onView(register.kept(register.read()), site.nowNs));
    }
    assertEquals(0, site.view().version(), site.events.toString());
    assertEquals(register.read(), deciding.view());
    site.run(SECOND);
    assertTrue(standby.view().version() > register.read().version(), site.events.toString());
  }

  /** Makes a node promise to follow another watchdog, which then exits. */
  private static void promiseToAnother(FakeSite site, int nodeId) {
    site.node(nodeId)
        .onQuestion(Ballot.above(site.register.id(), 100, 0), Timeline.ROOT, site.nowNs);
  }

  @Test
  void shouldBeginAPairThoughANodeHasPromisedToAWatchdogThatIsGone() {
    FakeSite site = new FakeSite(2);
    site.start(0);
    site.run(50 * MS);
    promiseToAnother(site, 0);
    site.run(SECOND);
    assertEquals(0, site.view().version(), "all nodes count");
    site.start(1);
    site.run(2 * SECOND);
    assertTrue(site.isWhole(), site.events.toString());
    assertEquals(Ballot.base(site.register.id()) + 1, site.view().epoch(), "by its own ballot");
  }

  @Test
  void shouldGiveARemedyWhenANodeFollowsAnotherWatchdogAndNoViewIsStored() {
    FakeSite site = FakeSite.whole(2);
    long version = site.view().version();
    promiseToAnother(site, 0);
    site.killAll();
    for (FakeDirectory directory : site.directories) {
      directory.kept = StoredView.NONE;
    }
    site.startAll();
    site.run(5 * SECOND);
    assertEquals(version, site.view().version(), "the other one may have granted views");
    assertTrue(
        site.hasEvent("refused", "REGISTER_SUPERSEDED", "hotpair promote"), site.events.toString());
    site.startWatchdog();
    assertForced(site, version);
  }

  @Test
  void shouldAdviseToCreateARegisterOnlyInPlaceOfACopyThatNeverGrantedAView() {
    assertEquals(new Remedy.CreateRegister(), lastRemedyForCopy(new FakeSite(2)));
    assertEquals(new Remedy.AcceptRegister(), lastRemedyForCopy(FakeSite.whole(2)));
  }

  private static Remedy lastRemedyForCopy(FakeSite site) {
    site.killAll();
    site.register = site.register.copiedElsewhere();
    site.startWatchdog();
    site.run(SECOND);
    List<Remedy> remedies = site.watchdog.blocker().orElseThrow().remedies();
    return remedies.get(remedies.size() - 1);
  }

  /**
   * One confirmation covers a whole copied cluster, as after a move to new hosts, a restore or a
   * copy for testing.
   */
  @Test
  void shouldResumeAClusterThatWasCopiedAsAWhole() {
    FakeSite site = FakeSite.whole(2);
    site.killAll();
    site.register = site.register.copiedElsewhere();
    site.startWatchdog();
    for (int id = 0; id < 2; id++) {
      FakeHost host = new FakeHost("new-host-" + id);
      site.directories[id] = site.directories[id].copiedTo(host, "/restored-" + id);
    }
    site.startAll();
    site.run(SECOND);
    long version = site.register.read().version();
    assertTrue(site.hasEvent("waiting", "[0, 1]"), site.events.toString());
    for (int id = 0; id < 2; id++) {
      site.startWatchdog(); // Each decision may be given at a separate start.
      site.run(100 * MS);
      OperatorDecision moved = new OperatorDecision(OperatorDecision.Kind.ACCEPT, id, version);
      site.watchdog.carryOut(moved, site.nowNs);
    }
    site.run(SECOND);
    assertTrue(site.isWhole(), site.events.toString());
    OperatorDecision again = new OperatorDecision(OperatorDecision.Kind.ACCEPT, 0, version);
    assertThrows(SpentDecisionException.class, () -> site.watchdog.carryOut(again, site.nowNs));
  }

  @Test
  void shouldGoByTheVersionThatTheNodesKeepWhereTheRegisterIsLost() {
    FakeSite site = FakeSite.whole(2);
    long version = site.view().version();
    site.kill(0);
    loseRegister(site);
    OperatorDecision present = new OperatorDecision(OperatorDecision.Kind.FORCE, 1, version);
    OperatorDecision leftInAScript =
        new OperatorDecision(OperatorDecision.Kind.FORCE, 1, version - 1);

    assertThrows(
        IllegalStateException.class,
        () -> site.watchdog.carryOut(present, site.nowNs),
        "to be said again once the nodes have answered");
    site.run(SECOND);
    assertThrows(
        SpentDecisionException.class, () -> site.watchdog.carryOut(leftInAScript, site.nowNs));
    site.watchdog.carryOut(present, site.nowNs);
    site.run(SECOND);

    assertTrue(site.node(1).isPrimary(), site.events.toString());
  }

  @Test
  void shouldForceAnUnregisteredNodeForItsStoredVersion() {
    FakeSite site = FakeSite.whole(2);
    long version = site.view().version();
    assertForcedWithoutRegister(site, version);
  }

  @Test
  void shouldNotThrowFromAForceThatHasChangedTheRegister() {
    FakeSite site = FakeSite.whole(2);
    site.killAll();
    loseRegister(site);
    site.start(1);
    site.run(SECOND);
    assertThrows(IllegalStateException.class, () -> site.watchdog.force(0, site.nowNs));
    assertEquals(0, site.register.id(), "node 0 is not running, so nothing was changed");

    assertFalse(site.watchdog.force(1, site.nowNs));
    assertFalse(site.watchdog.force(1, site.nowNs), "node 1 has yet to register");
    for (int i = 0; i < 100 && !site.watchdog.force(1, site.nowNs); i++) {
      site.run(20 * MS);
    }
    assertTrue(site.node(1).isPrimary(), site.events.toString());
  }

  @Test
  void shouldNotThrowFromAForceThatHasAcceptedAnotherDirectory() {
    FakeSite site = FakeSite.whole(2);
    site.killAll();
    site.startWatchdog();
    site.run(SECOND);
    FakeProcess moved = site.start(1, site.directories[1].copiedTo(new FakeHost("new"), "/moved"));
    site.run(SECOND);

    assertFalse(site.watchdog.force(1, site.nowNs));
    site.watchdog.onClaim(moved.request(), site.nowNs);
    assertFalse(site.watchdog.force(1, site.nowNs), "registered, but no heartbeat yet");
    site.run(MS);
    assertTrue(site.watchdog.force(1, site.nowNs));
    assertTrue(moved.isPrimary(), site.events.toString());
  }

  @Test
  void shouldNameANodeThatItNeedsAndDoesNotList() {
    FakeSite site = FakeSite.whole(3);
    site.register = site.register.lost();
    site.register.nodeIds().remove(2);
    site.startWatchdog();
    site.run(SECOND);

    assertTrue(site.hasEvent("waiting", "[2]", "hotpair.nodes"), site.events.toString());
  }

  @Test
  void shouldGiveARemedyWhenOnlyThePrimaryIsLeft() {
    FakeSite site = FakeSite.whole(2);
    site.kill(1);
    loseRegister(site);
    site.run(SECOND);
    OperatorDecision force =
        new OperatorDecision(OperatorDecision.Kind.FORCE, 0, OperatorDecision.UNNAMED);

    String said =
        assertThrows(SpentDecisionException.class, () -> site.watchdog.carryOut(force, site.nowNs))
            .getMessage();

    assertTrue(said.endsWith("'hotpair promote --node 0'"), said);
  }
}
