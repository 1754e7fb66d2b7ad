package io.hotpair.engine.internal.protocol.watchdog;

import static io.hotpair.engine.internal.protocol.watchdog.FakeSite.MS;
import static io.hotpair.engine.internal.protocol.watchdog.FakeSite.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.protocol.identity.ProcessIds;
import io.hotpair.engine.internal.protocol.identity.WireVersions;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The pair's version of the wire, while its processes are replaced by other builds. */
class WireVersionTest {
  private static final WireVersions FOUR = FakeProcess.FIRST_WIRE;
  private static final WireVersions FIVE = new WireVersions(4, 5);
  private static final WireVersions SIX = new WireVersions(5, 6);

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
    replace(1, FIVE);
    replace(0, FIVE);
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
    fresh.roster = Roster.alone(SIX);
    fresh.startWatchdog();
    fresh.start(0).wire = FIVE;
    fresh.run(SECOND);
    assertEquals(5, fresh.register.metadata().wireVersion());
  }

  @Test
  void shouldAllowRollbackUntilAllProcessesSupportTheNextVersion() {
    replace(1, FIVE);
    assertEquals("wire 4 [node 0 (older build), watchdog 0 (older build)]", lastTold());
    replace(1, FOUR);
    assertEquals("wire 4 []", lastTold());
    replace(1, FIVE);
    replace(0, FIVE);
    assertEquals("wire 4 [watchdog 0 (older build)]", lastTold());
    assertEquals(4, version());
    replaceWatchdog(Roster.alone(FIVE));
    assertEquals("wire 5 []", lastTold());
    assertEquals(5, version());
  }

  @Test
  void shouldWaitForObserversAndStandbyWatchdogs() {
    upgradeAll(new Roster(Set.of(7), 2, 0, FIVE));
    assertEquals("wire 4 [node 7 (away), watchdog 1 (away)]", lastTold());
    site.watchdog.onSpeaks(7, 1, 4, 5, site.nowNs);
    site.watchdog.onSpeaks(ProcessIds.watchdog(1), 0, 4, 4, site.nowNs);
    site.run(10 * MS);
    assertEquals("wire 4 [watchdog 1 (older build)]", lastTold());
    site.watchdog.onSpeaks(ProcessIds.watchdog(1), 0, 4, 5, site.nowNs);
    site.run(10 * MS);
    assertEquals(5, version());
  }

  @Test
  void shouldIgnoreTheVersionsOfAnEarlierProcess() {
    long earlier = site.node(0).incarnation;
    replace(0, FOUR);
    replace(1, FIVE);
    replaceWatchdog(Roster.alone(FIVE));
    for (int i = 0; i < 100; i++) {
      site.watchdog.onSpeaks(0, earlier, 4, 5, site.nowNs);
      site.run(MS);
    }
    assertEquals(4, version());
  }

  @Test
  void shouldRiseWithoutAbsentProcessesOnceAnOperatorNamesThemAll() {
    upgradeAll(new Roster(Set.of(7), 2, 0, FIVE));
    long both = 1L << 7 | 1L << ProcessIds.watchdog(1);
    String why = assertThrows(IllegalStateException.class, () -> raise(5, 1L << 7)).getMessage();
    assertTrue(why.contains("'hotpair wire 5 --without 7,watchdog-1'"), why);
    assertThrows(IllegalArgumentException.class, () -> raise(6, both));
    assertEquals(4, version());
    raise(5, both);
    assertEquals(5, version());

    replace(1, SIX);
    replace(0, SIX);
    replaceWatchdog(new Roster(Set.of(7), 2, 0, SIX));
    assertThrows(SpentDecisionException.class, () -> raise(5, both));
    assertEquals(5, version(), "said again by a script, it does nothing");
  }

  @Test
  void shouldNotGiveUpAProcessThatIsThere() {
    replace(1, FIVE);
    assertThrows(IllegalStateException.class, () -> raise(5, -1));
    assertEquals(4, version());
  }

  private void raise(int next, long without) {
    site.watchdog.raiseWire(next, without, site.nowNs);
  }

  @Test
  void shouldRegisterABuildOnlyOnceItSupportsTheClusterVersion() {
    replaceWatchdog(Roster.alone(FIVE));
    FakeProcess early = replace(1, SIX);
    assertEquals(0, early.incarnation);
    assertTrue(early.refusal.startsWith("node 1 ("), early.refusal);
    assertTrue(
        early.refusal.contains(
            "supports versions 5 to 6 of the wire protocol, but the cluster uses version 4. Run a"
                + " build there that supports version 4"),
        early.refusal);
    replace(0, FIVE);
    raise(5, 1L << 1);
    site.run(SECOND);
    assertTrue(site.isWhole(), site.events::toString);
  }

  @Test
  void shouldRegisterThePreviousVersionUntilTheNextRelease() {
    upgradeAll(Roster.alone(FIVE));
    assertTrue(replace(1, FOUR).isMember());
    assertEquals(5, version());
    String why = replace(0, SIX).refusal;
    assertTrue(why.contains("node 1 supports version 4, so they cannot communicate"), why);
    replace(0, FIVE);
    replace(1, FIVE);
    assertTrue(replace(0, SIX).isMember());
    assertEquals(0, replace(1, FOUR).incarnation);
  }

  @Test
  void shouldTakeTheVersionOverFromTheNodes() {
    upgradeAll(Roster.alone(FIVE));
    site.register = site.register.lost();
    replaceWatchdog(new Roster(Set.of(), 2, 1, SIX));
    assertFalse(site.watchdog.isStandingBy());
    assertEquals(5, version());
  }

  @Test
  void shouldNotBeActiveWithABuildThatLacksTheClusterVersion() {
    replace(1, FIVE);
    replace(0, FIVE);
    long registerId = site.register.id();
    replaceWatchdog(Roster.alone(SIX));
    assertTrue(site.watchdog.isStandingBy());
    assertTrue(site.hasEvent("refused WIRE_UNSUPPORTED"), site.events::toString);
    assertThrows(IllegalArgumentException.class, () -> site.watchdog.force(0, site.nowNs));
    assertEquals(registerId, site.register.id());
  }
}
