package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.model.Sites;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.kernel.watchdog.status.BlockerTexts;
import io.hotpair.engine.kernel.watchdog.status.Reason;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A watchdog without a register creates a cluster only if every node is new (W9). */
class BootstrapTest {
  private static final long LONG_NS = 8 * FakeSite.SECOND;

  private static FakeSite withEmptyWatchdog(FakeSite site, int number, boolean isBootstrapping) {
    site.register = site.register.lost();
    site.register.clusterId = 0;
    for (FakeDirectory directory : site.directories) {
      directory.wasEmptied = directory.clusterId == 0; // so that it ignores polls, like a real one
    }
    site.roster =
        new Roster(
            Set.of(), number + 1, number, FakeProcess.FIRST_WIRE, isBootstrapping, Sites.NONE);
    site.startWatchdog();
    return site;
  }

  private static void assertCreatesNothing(FakeSite site) {
    site.run(LONG_NS);
    assertEquals(0, site.register.id());
    assertFalse(site.watchdog.isReady(site.nowNs - FakeSite.SECOND));
  }

  @Test
  void shouldCreateTheClusterOnceEveryNodeRuns() {
    FakeSite site = withEmptyWatchdog(new FakeSite(2), 0, true);
    site.start(0);
    assertCreatesNothing(site);
    assertEquals(
        new Reason.FirstStartIncomplete(List.of(1)),
        site.watchdog.blocker().orElseThrow().reason());

    site.start(1);
    site.run(LONG_NS);

    assertTrue(site.isWhole());
    assertTrue(site.watchdog.isReady(site.nowNs - FakeSite.SECOND));
    assertEquals(1, site.view().epoch());
    assertNotEquals(0, site.directories[1].clusterId);
  }

  @Test
  void shouldWarnThatASilentNodeMayHaveTheOnlyCopy() {
    FakeSite site = FakeSite.whole(2);
    site.commit(5);
    site.killAll();
    site.directories[0].empty();
    site.directories[0].clusterId = 0;
    withEmptyWatchdog(site, 0, true).start(0);
    assertCreatesNothing(site);

    assertContains(
        BlockerTexts.describe(site.watchdog.blocker().orElseThrow()),
        "FIRST_START_INCOMPLETE: ",
        "waiting for node 1 to start an EMPTY cluster",
        "may have the only copy of committed operations, and they are LOST if you empty or replace it",
        "Keep each node's original directory");

    site.start(1);
    assertCreatesNothing(site);
    assertEquals("PROMISES_MISSING", site.watchdog.blocker().orElseThrow().reason().code());
  }

  @ParameterizedTest
  @CsvSource({"0, false", "1, true"})
  void shouldNeedTheSettingOnTheFirstWatchdog(int number, boolean isBootstrapping) {
    FakeSite site = withEmptyWatchdog(new FakeSite(2), number, isBootstrapping);
    site.startAll();
    assertCreatesNothing(site);
  }

  @Test
  void shouldRebuildALostRegisterInstead() {
    FakeSite site = withEmptyWatchdog(FakeSite.whole(2), 0, true);
    site.run(10 * FakeSite.MS);
    assertFalse(site.watchdog.isReady(site.nowNs - FakeSite.SECOND));

    site.run(LONG_NS);

    assertTrue(site.isWhole());
    assertTrue(site.watchdog.isReady(site.nowNs - FakeSite.SECOND));
    assertEquals(MemoryRegister.CLUSTER_ID, site.register.clusterId());

    site.killAll();
    site.run(2 * FakeSite.SECOND);
    assertFalse(site.watchdog.isReady(site.nowNs - FakeSite.SECOND));
  }

  @Test
  void shouldNotCountANodeThatWasNewOnlyBriefly() {
    FakeSite site = withEmptyWatchdog(new FakeSite(2), 0, true);
    site.start(1);
    site.run(50 * FakeSite.MS);
    site.kill(1);
    site.start(0);
    assertCreatesNothing(site);
  }

  @Test
  void shouldCreateNothingBesideAJournalWithoutAClusterId() {
    FakeSite site = withEmptyWatchdog(new FakeSite(2), 0, true);
    site.directories[1].journal = new Position(1, 5);
    site.startAll();
    assertCreatesNothing(site);
  }

  @Test
  void shouldCreateNothingAfterAnyClusterHasResponded() {
    FakeSite site = withEmptyWatchdog(new FakeSite(2), 0, true);
    site.watchdog.onExistingCluster();
    site.startAll();
    assertCreatesNothing(site);
  }
}
