package io.hotpair.engine.kernel.watchdog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.watchdog.status.Blocker;
import io.hotpair.engine.kernel.watchdog.status.BlockerTexts;
import io.hotpair.engine.kernel.watchdog.status.Reason;
import io.hotpair.engine.kernel.watchdog.status.WatchdogState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StateMachineTest {
  private final List<String> events = new ArrayList<>();
  private final StateMachine machine = new StateMachine(new RecordedEvents(events));

  @Test
  void shouldNotLetAStandbyBecomeActiveWithoutABallot() {
    machine.await(WatchdogState.DISCOVERING, 10, 0);
    machine.enter(WatchdogState.STANDBY, 0);
    assertThrows(AssertionError.class, () -> machine.enter(WatchdogState.ACTIVE, 0));
    assertEquals(WatchdogState.STANDBY, machine.state());
  }

  @Test
  void shouldNotEnterAWaitWithoutItsDeadlineOrBlocker() {
    machine.enter(WatchdogState.ACTIVE, 0);
    assertThrows(AssertionError.class, () -> machine.enter(WatchdogState.CONFIRMING, 0));
    assertThrows(AssertionError.class, () -> machine.enter(WatchdogState.BLOCKED, 0));
  }

  @Test
  void shouldNotExtendADeadline() {
    machine.await(WatchdogState.DISCOVERING, 10, 0);
    machine.await(WatchdogState.DISCOVERING, 10, 9);
    assertFalse(machine.isOverdue(9));
    assertTrue(machine.isOverdue(10));
  }

  @Test
  void shouldReportABlockerOnceUntilItIsResolved() {
    Blocker blocker = Blocker.of(new Reason.DirectoryRecreated(0, null));
    machine.enter(WatchdogState.ACTIVE, 0);
    machine.block(WatchdogState.BLOCKED, blocker, 0);
    machine.await(WatchdogState.CONFIRMING, 10, 0);
    machine.block(WatchdogState.BLOCKED, blocker, 0);
    machine.enter(WatchdogState.ACTIVE, 0);
    assertEquals(
        List.of(
            "state ACTIVE",
            "state BLOCKED",
            "refused " + BlockerTexts.describe(blocker),
            "state CONFIRMING",
            "state BLOCKED",
            "state ACTIVE",
            "resumed"),
        events);
  }
}
