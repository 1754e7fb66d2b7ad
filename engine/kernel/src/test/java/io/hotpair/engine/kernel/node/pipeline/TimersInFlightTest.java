package io.hotpair.engine.kernel.node.pipeline;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.kernel.model.Capacities;
import io.hotpair.engine.kernel.model.Capacity;
import io.hotpair.engine.kernel.model.NodeRole;
import io.hotpair.engine.kernel.node.membership.SharedRole;
import io.hotpair.engine.kernel.node.ports.NodeClocks;
import io.hotpair.engine.kernel.node.ring.ProducerQueues;
import io.hotpair.engine.kernel.node.ring.TestRings;
import io.hotpair.engine.kernel.state.TimerTable;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the limits of {@link TimerFeed} poll by poll. {@link TimerFeedTest} tests their effect. */
class TimersInFlightTest {
  private static final int USUAL = 4;

  private final TimerTable timers = new TimerTable();
  private final SharedRole role = new SharedRole();
  private TimerFeed feed;
  private long backlog;
  private long nextId;
  private long sequence = 1_000;
  private long appliedTimers;
  private int limitReached;

  /** Starts a primary whose timers were scheduled long ago, and have now expired. */
  private void start(int slots, int expired) {
    role.set(NodeRole.PRIMARY, 1, true, true);
    feed =
        new TimerFeed(
            new ProducerQueues(TestRings.of(64, 512)).forTimers(),
            slots,
            () -> backlog,
            timers,
            role,
            new NodeClocks(() -> 2, () -> 2),
            new Capacities(any -> USUAL, any -> limitReached++).get(Capacity.TIMERS_IN_FLIGHT));
    LongStream.range(-expired, 0).forEach(id -> timers.schedule(id, 3));
    assertEquals(0, pollAfter(0, 0));
    LongStream.range(-expired, 0).forEach(id -> timers.schedule(id, 1));
  }

  private void scheduleExpired(int count) {
    for (int i = 0; i < count; i++) {
      timers.schedule(++nextId, 1);
    }
  }

  /** Polls after some more records were applied, some of which were timers. */
  private int pollAfter(int records, int timersAmongThem) {
    return feed.poll(sequence += records, 2, appliedTimers += timersAmongThem);
  }

  @Test
  void shouldReplaceAppliedTimersAndMakeRoomForThoseThatAreAdded() {
    start(768, 100);
    assertEquals(USUAL, pollAfter(0, 0));
    assertEquals(0, pollAfter(0, 0));
    assertEquals(3, pollAfter(3, 3));
    assertEquals(USUAL, feed.inFlight());
    assertEquals(2, limitReached);

    scheduleExpired(5);
    assertEquals(5, pollAfter(0, 0));
    assertEquals(6, pollAfter(6, 6));
    assertEquals(USUAL + 5, feed.inFlight());

    role.set(NodeRole.HOT, 0, true, true);
    assertEquals(0, pollAfter(0, 0));
    assertEquals(0, feed.inFlight());
  }

  @Test
  void shouldQueueInProportionToTheWorkSinceTheLastPoll() {
    start(768, 100);
    backlog = 1_000;
    assertEquals(USUAL, pollAfter(0, 0));
    assertEquals(USUAL + 2 * 3, pollAfter(3, 0));
    scheduleExpired(5);
    assertEquals(USUAL + 2 * 5, pollAfter(0, 0));

    backlog = 0;
    assertEquals(USUAL + 5, pollAfter(100, feed.inFlight()), "the added timers are in arrears");
  }

  @Test
  void shouldNotCountItsOwnTimersAsABacklog() {
    start(768, 100);
    backlog = 10;
    assertEquals(40, pollAfter(100, 0));

    backlog += 40;
    assertEquals(0, pollAfter(100, 0));
  }

  @ParameterizedTest
  @CsvSource({"12, 11", "48, 46", "192, 188"})
  void shouldLeaveSomeSlotsToOperations(int slots, int forTimers) {
    start(slots, 200);
    backlog = 1_000;

    assertEquals(forTimers, pollAfter(1_000, 0));
  }

  @Test
  void shouldQueueUnappliedTimersAgainInANewEpoch() {
    start(768, 3);
    assertEquals(3, pollAfter(0, 0));
    assertEquals(0, pollAfter(0, 0));

    role.set(NodeRole.PRIMARY, 2, true, true);
    assertEquals(3, pollAfter(0, 0));
  }
}
