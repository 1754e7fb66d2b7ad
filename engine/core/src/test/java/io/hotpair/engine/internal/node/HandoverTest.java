package io.hotpair.engine.internal.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.protocol.PeerMessage;
import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import org.junit.jupiter.api.Test;

class HandoverTest {
  private static final long MS = 1_000_000;
  private static final Member OLD = new Member(0, 3);
  private static final Member SELF = new Member(1, 4);
  private static final View PRESENT = new View(7, 2, 0, List.of(OLD, SELF));
  private static final View MOVED = new View(8, 3, 1, List.of(OLD, SELF));

  private final Handover handover = new Handover();

  @Test
  void shouldWaitForTheLastSequenceOfTheOldPrimary() {
    assertTrue(handover.mustDelay(MOVED, PRESENT, SELF, 0));
    assertNull(handover.due(100, MS));
    handover.onStopped(new PeerMessage.Stopped(0, 1, 3, 101));
    assertNull(handover.due(100, MS));
    assertEquals(MOVED, handover.due(101, MS));
    assertNull(handover.due(101, MS));
  }

  @Test
  void shouldStartAfterATimeoutWithoutAStoppedMessage() {
    handover.onStopped(new PeerMessage.Stopped(0, 1, 2, 1));
    assertTrue(handover.mustDelay(MOVED, PRESENT, SELF, 0));
    assertTrue(handover.mustDelay(MOVED, PRESENT, SELF, 4 * MS));
    assertNull(handover.due(100, 9 * MS));
    assertEquals(MOVED, handover.due(100, 10 * MS));
  }

  @Test
  void shouldRemainPrimaryUntilShortlyAfterTheReadyMessage() {
    handover.onReady(new PeerMessage.Ready(1, 0, 2));
    assertTrue(handover.mustDelay(MOVED, PRESENT, OLD, 0));
    assertNull(handover.due(100, MS));
    handover.onReady(new PeerMessage.Ready(1, 0, 3));
    assertNull(handover.due(100, 2 * MS - 1));
    assertEquals(MOVED, handover.due(100, 2 * MS));
  }

  @Test
  void shouldRemainPrimaryAsLongIfReadyArrivesBeforeTheView() {
    handover.onReady(new PeerMessage.Ready(1, 0, 3));
    assertTrue(handover.mustDelay(MOVED, PRESENT, OLD, MS));
    assertNull(handover.due(100, 2 * MS - 1));
    assertEquals(MOVED, handover.due(100, 2 * MS));
  }

  @Test
  void shouldStopBeforeTheNewPrimaryStartsIfMessagesAreLost() {
    assertTrue(handover.mustDelay(MOVED, PRESENT, OLD, 0));
    assertNull(handover.due(100, 4 * MS));
    assertEquals(MOVED, handover.due(100, 5 * MS));
  }

  @Test
  void shouldNotWaitForASwitchoverBetweenOtherNodes() {
    Member third = new Member(2, 5);
    View present = new View(7, 2, 0, List.of(OLD, SELF, third));
    View moved = new View(8, 3, 1, List.of(OLD, SELF, third));
    assertFalse(handover.mustDelay(moved, present, third, 0));
  }

  @Test
  void shouldNotWaitForAPrimaryThatIsNoMemberAnyMore() {
    assertFalse(handover.mustDelay(new View(8, 3, 1, List.of(SELF)), PRESENT, SELF, 0));
    Member restarted = new Member(0, 5);
    assertFalse(handover.mustDelay(new View(8, 3, 1, List.of(restarted, SELF)), PRESENT, SELF, 0));
    assertNull(handover.due(100, 100 * MS));
  }
}
