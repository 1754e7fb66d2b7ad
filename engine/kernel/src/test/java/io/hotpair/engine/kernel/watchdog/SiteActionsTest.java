package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeSite.MS;
import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.engine.kernel.model.ProcessIds;
import io.hotpair.engine.kernel.model.Site;
import io.hotpair.engine.kernel.model.SiteState;
import io.hotpair.engine.kernel.model.SiteState.Phase;
import io.hotpair.engine.kernel.watchdog.status.OperatorTexts;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An operator's switch from nodes 0 and 1 in the east to nodes 2 and 3 in the west (X1). */
class SiteActionsTest {
  private static final int WEST_WATCHDOG = ProcessIds.watchdog(1);
  private static final long ROUND_TRIP_NS = 3 * MS;

  private final FakeSite site =
      FakeSite.withInactive(new Site("west", 0b1100 | 1L << WEST_WATCHDOG));
  private final SiteActions actions = site.watchdog.sites();

  @BeforeEach
  void catchUp() {
    for (FakeProcess process : site.processes) {
      process.followedTo = site.directories[site.view().primaryId()].journal.sequence();
      actions.watch().onReport(process.nodeId, 0, 0, "", ROUND_TRIP_NS);
    }
    site.run(10 * MS);
  }

  @Test
  void shouldBeginOneSwitchHoweverOftenItIsRequested() {
    View before = site.view();
    assertContains(switchTo("east"), "already");
    String plan = actions.plan("west", site.nowNs);
    assertContains(plan, "3.0 ms");
    assertEquals(before, site.view());

    assertEquals(plan, switchTo("west"));
    assertContains(switchTo("west"), "in progress");

    assertEquals(before.nextWith(before.members()), site.view());
    assertEquals(new SiteState(Phase.SWITCHING, 0, ROUND_TRIP_NS), state());
  }

  @Test
  void shouldReportTheNewSiteOnlyOnceItsPrimaryHasTheLastView() {
    switchTo("west");
    for (int beat = 0; beat < 100 && state().isUnderWay(); beat++) {
      site.run(1);
      assertEquals("", actions.settledSite());
    }
    site.run(1);

    assertEquals("west", actions.settledSite());
    assertEquals(List.of(2, 3), members());
  }

  @Test
  void shouldReverseASwitchAndBeginNoOtherMeanwhile() {
    switchTo("west");

    assertContains(switchTo("east"), "reverses");
    assertEquals(Phase.REVERSING, state().phase());
    assertContains(refusal("west"), "reversed");

    site.run(10 * MS);
    assertEquals("east", actions.settledSite());
    assertEquals(List.of(0, 1), members());
  }

  @Test
  void shouldSwitchBackOnlyWhileNoOtherWatchdogIsTakingOver() {
    switchTo("west");
    site.run(10 * MS);
    catchUp();
    site.watchdog.onSpeaks(WEST_WATCHDOG, 1, 6, 6, site.nowNs);
    assertContains(refusal("east"), "taking over");

    site.run(100 * MS);
    switchTo("east");
    site.run(10 * MS);
    assertEquals(List.of(0, 1), members());
  }

  @Test
  void shouldRefuseASiteThatWouldHaveNoHotStandby() {
    site.kill(3);
    site.run(100 * MS);

    assertContains(refusal("west"), "Node 3");
  }

  @Test
  void shouldRefuseOnAStandbyWatchdog() {
    site.register = site.register.copiedElsewhere();
    site.startWatchdog();

    assertEquals(OperatorTexts.NOT_ACTIVE, refusal("west"));
  }

  private String switchTo(String name) {
    return site.watchdog.sites().switchTo(name, site.nowNs);
  }

  private String refusal(String name) {
    return assertThrows(IllegalStateException.class, () -> switchTo(name)).getMessage();
  }

  private SiteState state() {
    return site.register.metadata().siteState();
  }

  private List<Integer> members() {
    return site.view().members().stream().map(Member::nodeId).sorted().toList();
  }
}
