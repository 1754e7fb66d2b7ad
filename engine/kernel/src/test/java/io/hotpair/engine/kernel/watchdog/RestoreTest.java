package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeSite.MS;
import static io.hotpair.engine.kernel.watchdog.FakeSite.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Ballot;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.protocol.View;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The directories are rolled back in place, so nothing in them shows that they are a backup. */
class RestoreTest {
  private final FakeSite site = FakeSite.whole(2);
  private final MemoryRegister savedRegister = site.register.backup();
  private final FakeDirectory[] saved = {
    site.directories[0].copiedTo(site.hosts[0], "/backup-0"),
    site.directories[1].copiedTo(site.hosts[1], "/backup-1")
  };

  private void restore(long wallClockMs, int... nodeIds) {
    site.killAll();
    site.register = savedRegister.backup().seeded(site.nowNs);
    site.register.wallClockMs = wallClockMs;
    site.startWatchdog();
    for (int id : nodeIds) {
      site.directories[id].putBack(saved[id]);
      site.start(id);
    }
    site.run(200 * MS);
  }

  private long minutesLater(int minutes) {
    return savedRegister.wallClockMs + minutes * 60_000L;
  }

  private long switchOver() {
    site.watchdog.move(-1, -1, site.nowNs);
    site.run(50 * MS);
    return site.view().epoch();
  }

  @Test
  void shouldBeginEachNewClusterWithAnotherEpoch() {
    long[] epochs = new long[2];
    for (int minutes = 0; minutes < epochs.length; minutes++) {
      site.killAll();
      site.register = new MemoryRegister(0, 1);
      site.register.isCreatedAtOrigin = false;
      site.register.wallClockMs = minutesLater(minutes);
      site.startWatchdog();
      for (int id = 0; id < 2; id++) {
        site.directories[id].empty();
        site.start(id);
      }
      site.run(200 * MS);
      epochs[minutes] = site.view().epoch();
    }

    assertEquals(60_000, epochs[1] - epochs[0]);
  }

  @Test
  void shouldContinueAboveEveryDiscardedEpochAfterEachRestore() {
    long discarded = switchOver();
    for (int restores = 1; restores <= 3; restores++) {
      restore(minutesLater(restores), 0, 1);
      assertTrue(site.isWhole(), site.events.toString());
      assertTrue(site.view().epoch() > discarded, site.view() + " after epoch " + discarded);
      discarded = switchOver();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {0, Long.MAX_VALUE})
  void shouldIssueNoEpochTwiceWithAClockThatIsWrong(long wallClockMs) {
    Set<Long> issued = new HashSet<>(Set.of(site.view().epoch(), switchOver()));
    for (int restores = 1; restores <= 3; restores++) {
      restore(wallClockMs, 0, 1);
      assertTrue(issued.add(site.view().epoch()), site.view() + " after " + issued);
      assertTrue(issued.add(switchOver()), site.view() + " after " + issued);
    }
  }

  @Test
  void shouldForceAnEpochAboveThoseOfDiscardedColdStarts() {
    restore(minutesLater(1), 0, 1);
    long discarded = site.view().epoch();
    restore(minutesLater(2), 1);
    assertTrue(site.watchdog.force(1, site.nowNs));
    assertTrue(site.view().epoch() > discarded, site.view() + " after epoch " + discarded);
  }

  @Test
  void shouldCountOnByOneWhileTheWatchdogKeepsRunning() {
    long before = site.view().epoch();
    site.killAll();
    site.startAll();
    site.run(200 * MS);
    assertEquals(before + 1, site.view().epoch());
  }

  @Test
  void shouldNoticeANodeThatWasNotRestoredThoughItsEpochWasSkipped() {
    for (int i = 0; i < 5; i++) {
      switchOver();
    }
    restore(minutesLater(1), 0);
    View skipped = new View(site.view().version() + 1, 5_000, 0, site.view().members());
    site.register.compareAndSet(site.view().version(), skipped, site.register.former());
    site.startWatchdog();
    site.start(1);
    site.run(20 * MS);
    assertTrue(site.hasEvent("REGISTER_BEHIND"), site.events.toString());
  }

  @Test
  void shouldTakeOverWithABallotAboveAnEpochThatItLearnsLate() {
    site.killAll();
    site.register = site.register.lost();
    site.startWatchdog();
    site.startAll();
    for (int i = 0; i < 10_000 && site.askedBallot() == 0; i++) {
      site.run(MS / 10);
    }
    View view = site.directories[0].kept.view();
    long epoch = Ballot.base(site.askedBallot()) + 5;
    site.directories[0].kept =
        site.directories[0].kept.with(new View(view.version() + 1, epoch, 0, view.members()));
    site.run(SECOND);
    assertTrue(Ballot.base(site.register.id()) > epoch, site.events.toString());
  }

  @Test
  void shouldNotOfferToCreateARegisterForRestoredNodes() {
    site.killAll();
    site.register = site.register.lost();
    site.startWatchdog();
    site.startAll();
    site.run(SECOND);
    assertTrue(site.isWhole(), site.events.toString());
    assertFalse(site.hasEvent("--create"), site.events.toString());
  }

  @Test
  void shouldNotOfferToCreateARegisterForNodesThatStoredNoView() {
    site.killAll();
    site.register = site.register.lost();
    site.startWatchdog();
    for (FakeDirectory directory : site.directories) {
      directory.kept = StoredView.NONE;
    }
    site.startAll();
    site.run(SECOND);
    assertTrue(site.hasEvent("refused", "NO_STORED_VIEW"), site.events.toString());
    assertFalse(site.hasEvent("--create"), site.events.toString());
  }
}
