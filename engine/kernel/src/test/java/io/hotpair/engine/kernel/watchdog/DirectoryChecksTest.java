package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeSite.MS;
import static io.hotpair.engine.kernel.watchdog.FakeSite.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.LastSeen;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision;
import io.hotpair.engine.protocol.View;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests missing, emptied, cloned and restored directories, and duplicate node ids. */
class DirectoryChecksTest {
  private static final FakeHost SPARE = new FakeHost("spare");

  /** Returns a cluster in which node 1 has died and node 0 serves alone. */
  private static FakeSite sole() {
    FakeSite site = FakeSite.whole(2);
    site.kill(1);
    site.run(100 * MS);
    site.commit(1_000);
    site.run(2 * SECOND);
    assertEquals(1, site.view().members().size());
    site.events.clear();
    return site;
  }

  private static void assertRefusedBeside(FakeSite site, FakeProcess second) {
    FakeProcess first = site.node(0);
    View view = site.view();
    site.run(2 * SECOND);
    assertEquals(view, site.view());
    assertTrue(first.isPrimary());
    assertEquals(0, second.incarnation);
    assertTrue(second.refusal.contains("Node 0 is already running"), second.refusal);
    assertTrue(second.refusal.contains("process " + first.processId), second.refusal);
    assertTrue(second.refusal.contains("process " + second.processId), second.refusal);
  }

  @Test
  void shouldRefuseASecondProcessWithAnEmptyDirectory() {
    FakeSite site = sole();
    assertRefusedBeside(site, site.start(0, new FakeDirectory(site.hosts[0], "/home/me/hotpair")));
  }

  @Test
  void shouldRefuseASecondProcessWithACloneOfTheDirectory() {
    FakeSite site = sole();
    FakeDirectory served = site.directories[0];
    assertRefusedBeside(site, site.start(0, served.copiedTo(site.hosts[0], "/clone")));
    assertRefusedBeside(site, site.start(0, served.copiedTo(SPARE, "/node-0")));
  }

  @Test
  void shouldWaitForTheDirectoryOfTheOnlyMemberAndRegisterIt() {
    FakeSite site = sole();
    site.kill(0);
    FakeDirectory unmounted = new FakeDirectory(site.hosts[0], "/mount-point");
    FakeDirectory yesterdays = site.directories[0].copiedTo(site.hosts[0], "/backup");
    for (FakeDirectory wrong : new FakeDirectory[] {unmounted, yesterdays}) {
      site.start(1);
      FakeProcess process = site.start(0, wrong);
      site.run(SECOND);
      assertEquals(1, site.view().members().size());
      assertFalse(process.isPrimary());
      assertTrue(
          site.hasEvent("last served as", "(/node-0)", "(" + wrong.path + ")"),
          site.events.toString());
      assertFalse(site.node(1).isPrimary());
    }
    FakeProcess right = site.start(0);
    site.run(SECOND);
    assertTrue(right.isPrimary(), site.events.toString());
    assertTrue(site.isWhole());
  }

  @Test
  void shouldNotBeginWithLessThanServed() {
    FakeSite site = FakeSite.whole(2);
    site.kill(1);
    site.run(100 * MS);
    site.kill(0);
    FakeDirectory copy = site.directories[0].copiedTo(SPARE, "/backup");
    site.start(0);
    site.run(100 * MS);
    site.commit(3_000);
    site.run(2 * SECOND);
    site.kill(0);
    site.directories[0].putBack(copy);
    site.start(0);
    site.startAll();
    site.events.clear();
    long epoch = site.view().epoch();
    site.run(2 * SECOND);
    assertEquals(epoch, site.view().epoch(), site.events.toString());
    assertTrue(site.hasEvent("refused", "node 0", "hotpair promote"), site.events.toString());
  }

  @Test
  void shouldNotReinitializeFromEmptyDirectoriesUnderAnExistingRegister() {
    FakeSite site = FakeSite.whole(2);
    site.killAll();
    site.run(SECOND);
    for (FakeDirectory directory : site.directories) {
      directory.putBack(new FakeDirectory(directory.host, "/new"));
    }
    site.startAll();
    long epoch = site.view().epoch();
    site.run(2 * SECOND);
    assertEquals(epoch, site.view().epoch());
    assertTrue(site.hasEvent("refused", "hotpair promote"), site.events.toString());
    View view = site.view();
    site.watchdog.carryOut(
        new OperatorDecision(OperatorDecision.Kind.FORCE, 0, view.version()), site.nowNs);
    site.run(SECOND);
    assertTrue(site.isWhole(), site.events.toString());
  }

  @Test
  void shouldKnowAnEmptiedDirectoryAlsoWhereNothingWasNotedOfIt() {
    FakeSite site = sole();
    site.killAll();
    site.run(SECOND);
    site.register.note(0, LastSeen.NOTHING);
    site.directories[0].putBack(new FakeDirectory(site.hosts[0], "/new"));
    site.startAll();
    site.run(SECOND);
    assertFalse(site.node(0).isPrimary());
    assertTrue(
        site.hasEvent("refused", "DIRECTORY_RECREATED", "hotpair promote"), site.events.toString());
  }

  @Test
  void shouldRefuseEachSettingThatDiffersByName() {
    ClusterConfiguration[] others = {
      new ClusterConfiguration(1024, 64, 64),
      new ClusterConfiguration(512, 128, 64),
      new ClusterConfiguration(512, 64, 100)
    };
    String[] names = {
      "hotpair.operation.max.length=1024",
      "hotpair.session.window=128",
      "hotpair.digest.interval=100"
    };
    for (int i = 0; i < others.length; i++) {
      FakeSite site = FakeSite.whole(2);
      site.kill(1);
      FakeProcess other = site.start(1);
      other.configuration = others[i];
      site.run(SECOND);
      assertEquals(0, other.incarnation);
      assertTrue(
          other.refusal.contains("Node 1 has " + names[i] + ", but the cluster"), other.refusal);
      assertTrue(site.node(0).isPrimary());
    }
  }

  @Test
  void shouldTakeNewSettingsOnceAllNodesCameWithThem() {
    FakeSite site = FakeSite.whole(2);
    site.killAll();
    site.run(SECOND);
    site.startAll(); // All nodes were silent, so the old processes may still be running.
    ClusterConfiguration next = new ClusterConfiguration(4096, 64, 64);
    site.processes.forEach(process -> process.configuration = next);
    site.run(2 * SECOND);
    assertTrue(site.isWhole(), site.events.toString());
    assertEquals(next, site.register.metadata().configuration());
  }

  @Test
  void shouldNotAdmitANodeThatHasMissedAChangeOfTheSettings() {
    for (boolean isTakenOver : List.of(false, true)) {
      FakeSite site = FakeSite.whole(2);
      FakeProcess missed = site.reconfigureWithoutNode1();
      assertTrue(site.node(0).isPrimary(), site.events.toString());

      missed.isRunning = true;
      if (isTakenOver) {
        site.register = site.register.lost();
        site.startWatchdog();
      }
      site.run(SECOND);
      site.watchdog.onClaim(missed.request().as(isTakenOver ? 0 : missed.incarnation), site.nowNs);
      site.run(SECOND);

      assertEquals(1, site.view().members().size(), site.events.toString());
      assertTrue(missed.refusal.contains("hotpair.operation.max.length=512"), missed.refusal);
    }
  }

  @Test
  void shouldKeepRoomForTheLongestOperationThatJournalsMayHold() {
    FakeSite site = FakeSite.whole(2);
    site.killAll();
    site.run(SECOND);
    site.startAll();
    ClusterConfiguration before = site.register.metadata().configuration();
    site.processes.forEach(
        process -> process.configuration = new ClusterConfiguration(511, 64, 64));
    site.run(2 * SECOND);
    assertTrue(site.hasEvent("turned away", "may contain operations"), site.events.toString());
    assertEquals(before, site.register.metadata().configuration());
    site.processes.forEach(process -> process.configuration = before);
    site.run(2 * SECOND);
    assertTrue(site.isWhole(), site.events.toString());
  }

  @Test
  void shouldRegisterAProcessOnceDespiteRetries() {
    FakeSite site = sole();
    FakeProcess process = site.start(1);
    site.watchdog.onClaim(process.request(), site.nowNs);
    site.watchdog.onClaim(process.request(), site.nowNs);
    assertEquals(1, site.events.stream().filter(event -> event.startsWith("let in 1")).count());
    assertEquals(process.incarnation, site.register.metadata().lastIncarnation());
  }

  @Test
  void shouldGiveANewDiskALaterIncarnation() {
    FakeSite site = FakeSite.whole(2);
    final long before = site.node(1).incarnation;
    site.kill(1);
    site.start(1, new FakeDirectory(site.hosts[1], "/new-disk"));
    site.run(SECOND);
    assertTrue(site.node(1).incarnation > before);
    assertTrue(site.isWhole(), site.events.toString());
  }

  @Test
  void shouldNeedNoOperatorForRestarts() {
    for (int size = 2; size <= 3; size++) {
      FakeSite site = FakeSite.whole(size);
      for (int id = 0; id < size; id++) {
        site.kill(id);
        site.start(id);
        site.run(SECOND);
        assertTrue(site.isWhole(), "node " + id + ": " + site.events);
      }
      site.killAll();
      site.run(SECOND);
      site.startAll();
      site.run(SECOND);
      assertTrue(site.isWhole(), site.events.toString());
      site.killAll();
      site.startAll();
      site.run(SECOND);
      assertTrue(site.isWhole(), site.events.toString());
      site.killAll();
      for (FakeHost host : site.hosts) {
        host.boot();
      }
      site.startWatchdog();
      site.startAll();
      site.run(SECOND);
      assertTrue(site.isWhole(), site.events.toString());
    }
  }

  @Test
  void shouldResumeAtOnceWithTheLastPrimaryAlone() {
    FakeSite site = FakeSite.whole(2);
    site.killAll();
    site.run(SECOND);
    site.start(0);
    site.run(100 * MS);
    assertTrue(site.node(0).isPrimary(), site.events.toString());
  }

  @Test
  void shouldResumeAfterAWatchdogRestartOnceEveryNodeHasReported() {
    FakeSite site = sole();
    site.killAll();
    site.startWatchdog();
    site.start(0);
    site.run(SECOND);
    assertTrue(site.node(0).isPrimary(), site.events.toString());
  }

  @Test
  void shouldNotTakeAClonedHostForTheOneThatServed() {
    FakeSite site = sole();
    site.killAll();
    site.run(SECOND);
    Position served = site.directories[0].journal;
    FakeProcess clone = site.start(0, site.directories[0].copiedTo(SPARE, "/node-0"));
    site.run(2 * SECOND);
    assertFalse(clone.isPrimary());
    assertTrue(clone.refusal.contains("hotpair accept"), clone.refusal);
    site.watchdog.carryOut(
        new OperatorDecision(OperatorDecision.Kind.ACCEPT, 0, site.view().version()), site.nowNs);
    site.run(SECOND);
    assertTrue(clone.isPrimary(), site.events.toString());
    assertTrue(clone.directory.journal.compareTo(served) > 0);
  }
}
