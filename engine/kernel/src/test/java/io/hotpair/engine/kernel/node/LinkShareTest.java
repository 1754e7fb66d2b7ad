package io.hotpair.engine.kernel.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.node.membership.PeerTable;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** A link's backlog waits at its source, and leaves room for others. */
class LinkShareTest extends LinkFixture {
  private static final int BACKLOG = 3 * LonePrimary.RING_SIZE;

  /** Half of the clients' slots, which are three quarters of the ring. */
  private static final int SHARE = LonePrimary.RING_SIZE * 3 / 8;

  @Test
  void shouldLeaveHalfOfTheSlotsToClients() {
    run(1);
    source.publish(BACKLOG, 2);
    runWithoutApplying();

    assertEquals(SHARE + 1, source.read, "the link reads one output ahead");
    run(1);
    assertEquals(LongStream.rangeClosed(1, BACKLOG).boxed().toList(), applied);
  }

  @Test
  void shouldGiveEachLinkAnEqualShare() {
    ScriptedSource second = new ScriptedSource();
    second.feed(target, "prices.orders");
    run(1);
    source.publish(BACKLOG, 2);
    second.publish(BACKLOG, 2);
    runWithoutApplying();

    assertEquals(SHARE / 2 + 1, source.read);
    assertEquals(SHARE / 2 + 1, second.read);
  }

  @Test
  void shouldContinueWhileIntakeIsPaused() {
    target.node.host().stopIntake("the disk is low");
    source.publish(3, 2);
    run(1);

    assertEquals(numbers(1, 2, 3), applied);
  }

  @Test
  void shouldWaitAndKeepConfirmingWhileTheDiskIsNearlyFull() {
    source.publish(2, 2);
    run(1);
    target.node.host().hasSpaceForLinks(false);
    source.confirmations.clear();
    source.publish(2, 2);
    run(10);

    assertEquals(numbers(1, 2), applied);
    assertTrue(source.confirmations.stream().anyMatch(each -> each.number() == 2));
    assertNull(target.linkStop);

    target.node.host().hasSpaceForLinks(true);
    run(0.1);
    assertEquals(numbers(1, 2, 3, 4), applied);
  }

  @Test
  void shouldKeepPaceWithABusyJoiningReplica() {
    run(1);
    source.publish(BACKLOG, 2);
    PeerTable peers = target.node.protocol().peers();
    peers.expect(List.of(0, 1));

    for (long position : new long[] {100, 140}) {
      peers.onHeard(OTHER.nodeId(), OTHER.incarnation(), target.nowNs);
      peers.onApplied(OTHER.nodeId(), OTHER.incarnation(), position, position + SHARE);
      target.hear(ingress -> {});
      target.pass(LonePrimary.TURN_NS);
    }

    assertEquals(10, applied.size());
  }

  private void runWithoutApplying() {
    for (int i = 0; i < 20; i++) {
      target.hear(ingress -> {});
      target.node.onDuty(target.nowNs);
    }
  }
}
