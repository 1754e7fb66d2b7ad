package io.hotpair.engine.kernel.node.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.PeerMessage;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import org.junit.jupiter.api.Test;

class SwitchoverDelayTest {
  private static final long MS = 1_000_000;
  private static final Member OLD = new Member(0, 3);
  private static final Member SELF = new Member(1, 4);
  private static final View PRESENT = new View(7, 2, 0, List.of(OLD, SELF));
  private static final View MOVED = new View(8, 3, 1, List.of(OLD, SELF));

  private final SwitchoverDelay switchoverDelay = new SwitchoverDelay(PeerTimeouts.LEAST);

  @Test
  void shouldWaitForTheLastSequenceOfTheOldPrimary() {
    assertTrue(switchoverDelay.mustDelay(MOVED, PRESENT, SELF, 0));
    assertNull(switchoverDelay.due(100, MS));
    switchoverDelay.onStopped(new PeerMessage.Stopped(0, 1, 3, 101));
    assertNull(switchoverDelay.due(100, MS));
    assertEquals(MOVED, switchoverDelay.due(101, MS));
    assertNull(switchoverDelay.due(101, MS));
  }

  @Test
  void shouldStartAfterATimeoutWithoutAStoppedMessage() {
    switchoverDelay.onStopped(new PeerMessage.Stopped(0, 1, 2, 1));
    assertTrue(switchoverDelay.mustDelay(MOVED, PRESENT, SELF, 0));
    assertTrue(switchoverDelay.mustDelay(MOVED, PRESENT, SELF, 4 * MS));
    assertNull(switchoverDelay.due(100, 9 * MS));
    assertEquals(MOVED, switchoverDelay.due(100, 10 * MS));
  }

  @Test
  void shouldWaitForHalfOfALongFailureDetectionTimeout() {
    SwitchoverDelay distant = new SwitchoverDelay(PeerTimeouts.of(300 * MS, 300 * MS));
    assertTrue(distant.mustDelay(MOVED, PRESENT, SELF, 0));
    assertNull(distant.due(100, 149 * MS));
    assertEquals(MOVED, distant.due(100, 150 * MS));
  }

  @Test
  void shouldRemainPrimaryUntilShortlyAfterTheReadyMessage() {
    switchoverDelay.onReady(new PeerMessage.Ready(1, 0, 2));
    assertTrue(switchoverDelay.mustDelay(MOVED, PRESENT, OLD, 0));
    assertNull(switchoverDelay.due(100, MS));
    switchoverDelay.onReady(new PeerMessage.Ready(1, 0, 3));
    assertNull(switchoverDelay.due(100, 2 * MS - 1));
    assertEquals(MOVED, switchoverDelay.due(100, 2 * MS));
  }

  @Test
  void shouldRemainPrimaryAsLongIfReadyArrivesBeforeTheView() {
    switchoverDelay.onReady(new PeerMessage.Ready(1, 0, 3));
    assertTrue(switchoverDelay.mustDelay(MOVED, PRESENT, OLD, MS));
    assertNull(switchoverDelay.due(100, 2 * MS - 1));
    assertEquals(MOVED, switchoverDelay.due(100, 2 * MS));
  }

  @Test
  void shouldStopBeforeTheNewPrimaryStartsIfMessagesAreLost() {
    assertTrue(switchoverDelay.mustDelay(MOVED, PRESENT, OLD, 0));
    assertNull(switchoverDelay.due(100, 4 * MS));
    assertEquals(MOVED, switchoverDelay.due(100, 5 * MS));
  }

  @Test
  void shouldNotWaitForASwitchoverBetweenOtherNodes() {
    Member third = new Member(2, 5);
    View present = new View(7, 2, 0, List.of(OLD, SELF, third));
    View moved = new View(8, 3, 1, List.of(OLD, SELF, third));
    assertFalse(switchoverDelay.mustDelay(moved, present, third, 0));
  }

  @Test
  void shouldNotWaitForAPrimaryThatIsNoMemberAnyMore() {
    assertFalse(switchoverDelay.mustDelay(new View(8, 3, 1, List.of(SELF)), PRESENT, SELF, 0));
    Member restarted = new Member(0, 5);
    assertFalse(
        switchoverDelay.mustDelay(new View(8, 3, 1, List.of(restarted, SELF)), PRESENT, SELF, 0));
    assertNull(switchoverDelay.due(100, 100 * MS));
  }
}
