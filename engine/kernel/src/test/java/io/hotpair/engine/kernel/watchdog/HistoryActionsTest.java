package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeSite.MS;
import static io.hotpair.engine.kernel.watchdog.FakeSite.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.Timeline;
import io.hotpair.engine.kernel.watchdog.status.OperatorTexts;
import io.hotpair.engine.kernel.watchdog.status.SpentDecisionException;
import io.hotpair.engine.protocol.View;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An operator's return to an abandoned history (R7). */
class HistoryActionsTest {
  private final FakeSite site = FakeSite.whole(2);

  private Timeline keep(long version) {
    return site.watchdog.history().keep(version, site.nowNs);
  }

  private String refusal() {
    return assertThrows(IllegalStateException.class, () -> keep(site.view().version()))
        .getMessage();
  }

  @Test
  void shouldStartATimelineWithTheSameMembers() {
    View before = site.view();
    Timeline promoted = Timeline.after(before.epoch() + (1L << 40), List.of(Timeline.ROOT));
    assertTrue(promoted.descendsFrom(site.register.metadata().timeline()));
    site.watchdog.history().plan(site.nowNs);
    assertEquals(before, site.view());

    Timeline kept = keep(before.version());

    assertEquals(
        new View(before.version() + 1, before.epoch() + 1, before.primaryId(), before.members()),
        site.view());
    assertTrue(kept.conflictsWith(promoted));
    assertEquals(site.view().epoch(), site.register.metadata().loss().epoch());
    assertFalse(site.watchdog.history().isStored(kept));
    site.run(50 * MS);
    assertTrue(site.watchdog.history().isStored(kept));
    assertTrue(site.isWhole());
  }

  @Test
  void shouldCountOnce() {
    long version = site.view().version();
    keep(version);
    site.run(50 * MS);

    assertThrows(SpentDecisionException.class, () -> keep(version));
    assertEquals(version + 1, site.view().version());
  }

  @Test
  void shouldRefuseASideThatIsNotServing() {
    site.killAll();
    site.start(1);
    site.run(2 * SECOND);

    assertEquals(OperatorTexts.NOTHING_TO_KEEP, refusal());
    assertTrue(site.register.metadata().timeline().isRoot());
  }

  @Test
  void shouldRefuseOnAStandbyWatchdog() {
    site.register = site.register.copiedElsewhere();
    site.startWatchdog();

    assertEquals(OperatorTexts.NOT_ACTIVE, refusal());
  }
}
