package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeSite.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.LastLoss;
import io.hotpair.engine.kernel.model.LastLoss.State;
import io.hotpair.engine.kernel.watchdog.status.SpentDecisionException;
import io.hotpair.engine.protocol.View;
import io.hotpair.engine.service.HistoryLoss.Cause;
import org.junit.jupiter.api.Test;

/** The causes of a loss, and what an operator declares or confirms (H2). */
class LossActionsTest {
  private final FakeSite site = FakeSite.whole(2);

  private LastLoss loss() {
    return site.register.metadata().loss();
  }

  private void cutPower() {
    site.killAll();
    site.hosts[site.view().primaryId()].boot();
    site.startAll();
    site.run(SECOND);
  }

  private void confirm(long version) {
    site.watchdog.losses().confirm(version, site.nowNs);
  }

  private void declare() {
    site.watchdog.losses().declareRollback(site.view().version(), site.nowNs);
  }

  @Test
  void shouldConfirmAPowerFailureOnceAndOnlyInTheViewOfThePlan() {
    assertThrows(SpentDecisionException.class, () -> confirm(site.view().version()));
    cutPower();
    View before = site.view();
    assertEquals(new LastLoss(before.epoch(), Cause.POWER_FAILURE, State.UNCONFIRMED), loss());
    assertThrows(SpentDecisionException.class, () -> confirm(before.version() - 1));

    confirm(before.version());

    assertEquals(new LastLoss(before.epoch(), Cause.POWER_FAILURE, State.CONFIRMED), loss());
    assertEquals(before.nextWith(before.members()), site.view());
    assertThrows(SpentDecisionException.class, () -> confirm(site.view().version()));
  }

  @Test
  void shouldNotTakeAForcedPromotionForTheConfirmationOfAnEarlierLoss() {
    cutPower();

    assertTrue(site.watchdog.force(0, site.nowNs));

    assertEquals(
        new LastLoss(site.view().epoch(), Cause.FORCED_PROMOTION, State.UNCONFIRMED), loss());
  }

  @Test
  void shouldTakeAForcedPromotionForItsOwnConfirmation() {
    assertTrue(site.watchdog.force(0, site.nowNs));

    assertEquals(
        new LastLoss(site.view().epoch(), Cause.FORCED_PROMOTION, State.CONFIRMED), loss());
  }

  /** The discarded history may have used the next epoch. */
  @Test
  void shouldLeaveADeclaredRollbackToTheColdStart() {
    View before = site.view();
    site.killAll();
    site.startWatchdog();
    declare();
    assertThrows(SpentDecisionException.class, this::declare);
    site.run(SECOND);
    assertEquals(before, site.view());

    site.startWatchdog();
    site.startAll();
    site.run(SECOND);

    assertEquals(new LastLoss(site.view().epoch(), Cause.ROLLBACK, State.CONFIRMED), loss());
    assertNotEquals(before.epoch() + 1, site.view().epoch());
  }

  @Test
  void shouldNameTheCommandThatReportsTheLossOfCopiedDirectories() {
    site.killAll();
    site.register = site.register.copiedElsewhere();
    site.startWatchdog();

    String refusal = assertThrows(SpentDecisionException.class, this::declare).getMessage();

    assertTrue(refusal.contains("run 'hotpair accept'"), refusal);
  }

  @Test
  void shouldStartAnEpochForALateDeclaration() {
    View before = site.view();

    declare();
    site.run(SECOND);

    assertEquals(
        new View(before.version() + 1, before.epoch() + 1, before.primaryId(), before.members()),
        site.view());
    assertEquals(new LastLoss(site.view().epoch(), Cause.ROLLBACK, State.CONFIRMED), loss());
  }

  @Test
  void shouldStoreEveryCauseAndStateInOneByte() {
    for (Cause cause : Cause.values()) {
      for (State state : State.values()) {
        LastLoss loss = new LastLoss(7, cause, state);
        assertTrue(loss.code() < 0xFF);
        assertEquals(loss, LastLoss.of(7, loss.code()));
      }
    }
    assertEquals(Cause.UNKNOWN, LastLoss.of(7, 63).cause(), "a later release's cause");
    assertEquals(0x41, new LastLoss(7, Cause.POWER_FAILURE, State.UNCONFIRMED).code());
    assertEquals(7, LastLoss.codeOf(Cause.IMPORT), "causes are only appended");
  }
}
