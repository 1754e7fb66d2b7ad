package io.hotpair.engine.kernel.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.hotpair.engine.kernel.model.Ballot;
import io.hotpair.engine.kernel.model.StorageIdentity;
import io.hotpair.engine.kernel.model.StoredView;
import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.watchdog.ports.WatchdogEvents;
import io.hotpair.engine.kernel.watchdog.registration.Promises;
import io.hotpair.engine.kernel.watchdog.suspicion.NodeReport;
import io.hotpair.engine.kernel.watchdog.takeover.TakeoverQuorum;
import io.hotpair.engine.kernel.watchdog.takeover.Timelines;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A takeover continues from the nodes' view, even if the watchdog's own register is ahead. */
class TakeoverFromOlderViewTest {
  private static final long MS = 1_000_000;

  private final FakeSite site = FakeSite.whole(2);

  @Test
  void shouldKnowTheDirectoryOfAMemberThatItsRegisterHadDropped() {
    site.processes.get(1).isRunning = false;
    site.run(300 * MS);
    Member stored = site.view().members().get(0);
    StorageIdentity served = site.register.metadata().storage(stored);
    for (int i = 0; i < 3; i++) {
      grantColdStartThatIsNeverStored();
    }
    assertNull(site.register.metadata().storage(stored));

    TakeoverQuorum quorum =
        new TakeoverQuorum(
            site.register,
            new Promises(40 * MS),
            new Timelines(Timeline.ROOT, WatchdogEvents.NONE, 40 * MS));
    quorum.add(
        site.start(0, site.directories[0]).onQuestion(0, Timeline.ROOT, site.nowNs), site.nowNs);
    View view = quorum.highestView().view();
    assertEquals(List.of(stored), view.members());

    long ballot = Ballot.above(site.register.id(), 100, 0);
    StorageIdentity known =
        quorum.content(ballot, view, List.of(), site.nowNs).metadata().storage(stored);
    assertNotNull(known, "without the directory, any process of node 0 could register (I1)");
    assertEquals(served.volumeId(), known.volumeId());
  }

  @Test
  void shouldNotWaitForAFormerMemberThatOnlyAnEarlierCopyOfTheViewNames() {
    StoredView later = site.directories[0].kept;
    site.directories[0].kept =
        new StoredView(
            later.registerId(),
            later.view(),
            List.of(new Member(2, 7)),
            later.registrations(),
            later.forcedNodeId(),
            later.wireVersion(),
            later.timeline(),
            later.loss(),
            later.siteState());
    TakeoverQuorum quorum =
        new TakeoverQuorum(
            site.register,
            new Promises(40 * MS),
            new Timelines(Timeline.ROOT, WatchdogEvents.NONE, 40 * MS));
    for (FakeProcess process : site.processes) {
      quorum.add(process.onQuestion(0, Timeline.ROOT, site.nowNs), site.nowNs);
    }

    assertEquals(later, quorum.highestView());
  }

  private void grantColdStartThatIsNeverStored() {
    site.processes.forEach(process -> process.isRunning = false);
    site.run(300 * MS);
    StoredView before = site.directories[0].kept;
    FakeProcess process = site.start(0, site.directories[0]);
    site.watchdog.onClaim(process.request(), site.nowNs);
    site.watchdog.onHeartbeat(process.report(new NodeReport(), site.nowNs), site.nowNs);
    process.isRunning = false;
    site.run(300 * MS);
    site.directories[0].kept = before; // The process died before its write reached the disk.
  }
}
