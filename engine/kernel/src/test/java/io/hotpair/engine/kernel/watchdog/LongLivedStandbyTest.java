package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeSite.MS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.ClusterConfiguration;
import io.hotpair.engine.kernel.model.ClusterMetadata;
import io.hotpair.engine.kernel.model.ProcessRegistration;
import io.hotpair.engine.kernel.model.Promise;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.watchdog.registration.Promises;
import io.hotpair.engine.protocol.Member;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests a standby watchdog that sees many node processes before it takes over. */
class LongLivedStandbyTest {
  private final FakeSite site = FakeSite.whole(2);
  private final MemoryRegister standbyRegister = site.register.lost();
  private final WatchdogProtocol standby = startStandby();

  /**
   * Starts a standby. The site keeps driving the active watchdog, and the standby receives only
   * what the test passes to it.
   */
  private WatchdogProtocol startStandby() {
    WatchdogProtocol active = site.watchdog;
    MemoryRegister activeRegister = site.register;
    site.register = standbyRegister;
    site.startWatchdog();
    WatchdogProtocol started = site.watchdog;
    site.register = activeRegister;
    site.watchdog = active;
    return started;
  }

  private void answerStandby(FakeProcess process) {
    standby.onPromise(process.onQuestion(0, Timeline.ROOT, site.nowNs), site.nowNs);
  }

  private void loseActiveWatchdog() {
    site.register = standbyRegister;
    site.watchdog = standby;
    site.run(300 * MS);
  }

  @Test
  void shouldTakeOverAndFailOverAfterManyRestartsOfANode() {
    for (int restarts = 0; restarts < 60; restarts++) {
      site.kill(1);
      site.start(1);
      site.run(20 * MS);
      answerStandby(site.node(1));
    }
    loseActiveWatchdog();
    List<Member> seated =
        site.register.metadata().registrations().stream().map(ProcessRegistration::member).toList();
    assertTrue(seated.size() <= 3, "the members, and one predecessor at most: " + seated);
    site.kill(0);
    site.run(300 * MS);
    assertTrue(site.node(1).isPrimary(), site.events.toString());
  }

  @Test
  void shouldNotAdoptTheSettingsOfAProcessThatWasRefusedLongAgo() {
    FakeProcess misconfigured = site.start(0, new FakeDirectory(site.hosts[0], "/typo"));
    misconfigured.configuration = new ClusterConfiguration(4_096, 8, 8);
    answerStandby(misconfigured);
    misconfigured.isRunning = false;
    loseActiveWatchdog();
    assertEquals(FakeProcess.TERMS, site.register.metadata().configuration());
  }

  @Test
  void shouldNotAdoptTheSettingsOfADuplicateThatIsStillRunning() {
    site.start(0, new FakeDirectory(site.hosts[0], "/typo")).configuration =
        new ClusterConfiguration(4_096, 8, 8);
    loseActiveWatchdog();
    assertEquals(FakeProcess.TERMS, site.register.metadata().configuration());
  }

  @Test
  void shouldKeepTheHighestViewAndItsNewcomerWhileItForgetsProcesses() {
    Promises promises = new Promises(MS);
    StoredView kept = site.directories[0].kept;
    Promise admitting = new Promise(site.node(0).request(), 1, 0, kept, new Member(2, 9));
    promises.add(admitting, 0);
    for (int i = 1; i <= 100; i++) {
      StoredView told = i % 2 == 0 ? kept : StoredView.NONE;
      promises.add(new Promise(site.start(0).request(), 1, 0, told, null), i);
    }
    assertEquals(Promises.MAX_PER_NODE, promises.all().size());
    assertTrue(promises.all().stream().anyMatch(answer -> answer.promise().equals(admitting)));
  }

  @Test
  void shouldBoundTheRegisterWhileEveryNodeOfALargeClusterKeepsRestarting() {
    FakeSite large = new FakeSite(16);
    for (int restarts = 0; restarts < 10; restarts++) {
      for (int id = 0; id < 16; id++) {
        FakeProcess process = large.start(id);
        large.watchdog.onClaim(process.request(), large.nowNs);
        assertTrue(process.incarnation > 0, process.refusal);
      }
    }
    assertEquals(
        ClusterMetadata.MAX_REGISTRATIONS, large.register.metadata().registrations().size());
    for (int id = 0; id < 16; id++) {
      assertEquals(large.node(id).incarnation, large.register.metadata().latestIncarnation(id));
    }
  }
}
