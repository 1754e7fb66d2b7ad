package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeSite.MS;
import static io.hotpair.engine.kernel.watchdog.FakeSite.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.ProcessIds;
import io.hotpair.engine.kernel.model.WireVersions;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.kernel.watchdog.status.SpentDecisionException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The pair's version of the wire, while its processes are replaced by other builds. */
class WireVersionTest {
  private static final WireVersions FOUR = FakeProcess.FIRST_WIRE;
  private static final WireVersions SEVEN = new WireVersions(6, 7);
  private static final WireVersions EIGHT = new WireVersions(7, 8);

  private final FakeSite site = FakeSite.whole(2);

  private FakeProcess replace(int nodeId, WireVersions build) {
    site.kill(nodeId);
    FakeProcess process = site.start(nodeId);
    process.wire = build;
    site.run(SECOND);
    return process;
  }

  private void replaceWatchdog(Roster roster) {
    site.roster = roster;
    site.startWatchdog();
    site.run(SECOND);
  }

  private void upgradeAll(Roster roster) {
    replace(1, SEVEN);
    replace(0, SEVEN);
    replaceWatchdog(roster);
  }

  private int version() {
    return site.register.metadata().wireVersion();
  }

  private String lastTold() {
    List<String> told = site.events.stream().filter(line -> line.startsWith("wire")).toList();
    return told.get(told.size() - 1);
  }

  @Test
  void shouldBeginWithTheNewestVersionOfTheWatchdogAndTheFirstNode() {
    FakeSite fresh = new FakeSite(2);
    fresh.roster = Roster.alone(EIGHT);
    fresh.startWatchdog();
    fresh.start(0).wire = SEVEN;
    fresh.run(SECOND);
    assertEquals(7, fresh.register.metadata().wireVersion());
  }

  @Test
  void shouldAllowRollbackUntilAllProcessesSupportTheNextVersion() {
    replace(1, SEVEN);
    assertEquals("wire 6 [node 0 (older build), watchdog 0 (older build)]", lastTold());
    replace(1, FOUR);
    assertEquals("wire 6 []", lastTold());
    replace(1, SEVEN);
    replace(0, SEVEN);
    assertEquals("wire 6 [watchdog 0 (older build)]", lastTold());
    assertEquals(6, version());
    replaceWatchdog(Roster.alone(SEVEN));
    assertEquals("wire 7 []", lastTold());
    assertEquals(7, version());
  }

  @Test
  void shouldWaitForObserversAndStandbyWatchdogs() {
    upgradeAll(new Roster(Set.of(9), 2, 0, SEVEN));
    assertEquals("wire 6 [node 9 (away), watchdog 1 (away)]", lastTold());
    site.watchdog.onSpeaks(9, 1, 6, 7, site.nowNs);
    site.watchdog.onSpeaks(ProcessIds.watchdog(1), 0, 6, 6, site.nowNs);
    site.run(10 * MS);
    assertEquals("wire 6 [watchdog 1 (older build)]", lastTold());
    site.watchdog.onSpeaks(ProcessIds.watchdog(1), 0, 6, 7, site.nowNs);
    site.run(10 * MS);
    assertEquals(7, version());
  }

  @Test
  void shouldIgnoreTheVersionsOfAnEarlierProcess() {
    long earlier = site.node(0).incarnation;
    replace(0, FOUR);
    replace(1, SEVEN);
    replaceWatchdog(Roster.alone(SEVEN));
    for (int i = 0; i < 100; i++) {
      site.watchdog.onSpeaks(0, earlier, 6, 7, site.nowNs);
      site.run(MS);
    }
    assertEquals(6, version());
  }

  @Test
  void shouldRiseWithoutAbsentProcessesOnceAnOperatorNamesThemAll() {
    upgradeAll(new Roster(Set.of(9), 2, 0, SEVEN));
    long both = 1L << 9 | 1L << ProcessIds.watchdog(1);
    String why = assertThrows(IllegalStateException.class, () -> raise(7, 1L << 9)).getMessage();
    assertTrue(why.contains("may already be unable to read the nodes' directories"), why);
    assertTrue(why.contains("'hotpair wire 7 --without 9,watchdog-1'"), why);
    assertThrows(IllegalArgumentException.class, () -> raise(8, both));
    assertEquals(6, version());
    raise(7, both);
    assertEquals(7, version());

    replace(1, EIGHT);
    replace(0, EIGHT);
    replaceWatchdog(new Roster(Set.of(9), 2, 0, EIGHT));
    assertThrows(SpentDecisionException.class, () -> raise(7, both));
    assertEquals(7, version(), "said again by a script, it does nothing");
  }

  @Test
  void shouldNotGiveUpAProcessThatIsThere() {
    replace(1, SEVEN);
    assertThrows(IllegalStateException.class, () -> raise(7, -1));
    assertEquals(6, version());
  }

  private void raise(int next, long without) {
    site.watchdog.raiseWire(next, without, site.nowNs);
  }

  @Test
  void shouldRegisterABuildOnlyOnceItSupportsTheClusterVersion() {
    replaceWatchdog(Roster.alone(SEVEN));
    FakeProcess early = replace(1, EIGHT);
    assertEquals(0, early.incarnation);
    assertTrue(early.refusal.startsWith("node 1 ("), early.refusal);
    assertTrue(
        early.refusal.contains(
            "supports versions 7 to 8 of the wire protocol, but the cluster uses version 6. Run a"
                + " build there that supports version 6"),
        early.refusal);
    replace(0, SEVEN);
    raise(7, 1L << 1);
    site.run(SECOND);
    assertTrue(site.isWhole(), site.events::toString);
  }

  @Test
  void shouldRegisterThePreviousVersionUntilTheNextRelease() {
    upgradeAll(Roster.alone(SEVEN));
    assertTrue(replace(1, FOUR).isMember());
    assertEquals(7, version());
    String why = replace(0, EIGHT).refusal;
    assertTrue(why.contains("node 1 supports version 6, so they cannot communicate"), why);
    replace(0, SEVEN);
    replace(1, SEVEN);
    assertTrue(replace(0, EIGHT).isMember());
    assertEquals(0, replace(1, FOUR).incarnation);
  }

  @Test
  void shouldTakeTheVersionOverFromTheNodes() {
    upgradeAll(Roster.alone(SEVEN));
    site.register = site.register.lost();
    replaceWatchdog(new Roster(Set.of(), 2, 1, EIGHT));
    assertFalse(site.watchdog.isStandingBy());
    assertEquals(7, version());
  }

  @Test
  void shouldNotBeActiveWithABuildThatLacksTheClusterVersion() {
    replace(1, SEVEN);
    replace(0, SEVEN);
    long registerId = site.register.id();
    replaceWatchdog(Roster.alone(EIGHT));
    assertTrue(site.watchdog.isStandingBy());
    assertTrue(site.hasEvent("refused WIRE_UNSUPPORTED"), site.events::toString);
    assertThrows(IllegalArgumentException.class, () -> site.watchdog.force(0, site.nowNs));
    assertEquals(registerId, site.register.id());
  }
}
