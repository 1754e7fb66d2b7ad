package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.testing.TextAssertions.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.model.WireVersions;
import io.hotpair.engine.kernel.watchdog.registration.Roster;
import io.hotpair.engine.kernel.watchdog.status.OperatorDecision;
import io.hotpair.engine.kernel.watchdog.status.OperatorTexts;
import io.hotpair.engine.kernel.watchdog.status.PromotionPlan;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A build without timelines would erase them, so it stays in the root timeline (R2). */
class OldBuildTest {
  private static final WireVersions OLD = new WireVersions(4, 5);

  private final FakeSite site = new FakeSite(2);

  @BeforeEach
  void loseTheWatchdogDuringAnUpgrade() {
    WireVersions upgraded = new WireVersions(5, 6);
    site.roster = Roster.alone(upgraded);
    site.startWatchdog();
    site.start(0).wire = OLD;
    site.start(1).wire = upgraded;
    site.run(FakeSite.SECOND);
    site.kill(0);
    site.register = site.register.lost();
    site.startWatchdog();
    site.start(0, site.directories[0].copiedTo(new FakeHost("other"), "/moved")).wire = OLD;
    site.run(FakeSite.SECOND);
  }

  @Test
  void shouldNameAnOldBuildInThePlanAndRefuseItAfterThePromotion() {
    PromotionPlan plan = site.watchdog.planPromotion(1, site.nowNs);
    assertTrue(OperatorTexts.describe(plan).contains("only after an upgrade: node 0."));
    assertTrue(site.watchdog.confirm(plan.decision(), site.nowNs));
    site.run(FakeSite.SECOND);
    assertTrue(site.processes.get(2).refusal.endsWith("cannot store. Upgrade that process."));
    assertEquals(1, site.view().members().size());
    assertEquals(6, site.watchdog.wireVersion(), "status must not offer a rollback");
  }

  @Test
  void shouldNotPromoteAnOldBuild() {
    assertEquals(
        OperatorTexts.withoutTimelines(0),
        assertFails(IllegalArgumentException.class, () -> site.watchdog.force(0, site.nowNs)));
  }

  @Test
  void shouldAcceptTheDirectoryOfAnOldBuildInTheRootTimeline() {
    long version = site.watchdog.view().version();
    site.watchdog.confirm(
        new OperatorDecision(OperatorDecision.Kind.ACCEPT, 0, version), site.nowNs);
    site.run(FakeSite.SECOND);
    assertTrue(site.isWhole());
    assertEquals(Timeline.ROOT, site.register.metadata().timeline());
  }
}
