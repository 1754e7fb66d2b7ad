package io.hotpair.engine.kernel.node.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.protocol.Member;
import io.hotpair.engine.protocol.View;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** For which nodes a link slows down (L6). */
class BusyJoinerTest {
  private static final long BACKLOG = 100;
  private static final long STALL_NS = 1_000;

  private final PeerTable peers = new PeerTable();

  private void heartbeat(int nodeId, long applied, long committed, long nowNs) {
    peers.expect(List.of(0, 1));
    peers.onHeard(nodeId, 5, nowNs);
    peers.onApplied(nodeId, 5, applied, committed);
  }

  @ParameterizedTest
  @CsvSource({
    "a joiner that applies, 1, 20, 500, 0, 20",
    "an observer, 2, 20, 500, 0, 0",
    "a stalled service, 1, 10, 500, 0, 0",
    "a link that delivers few records, 1, 20, 30, 0, 0",
    "a link that has relapsed, 1, 20, 500, 1, 0"
  })
  void shouldCountOnlyAJoinerThatItsServiceHoldsBack(
      String what, int nodeId, long applied, long committed, long probationNs, long expected) {
    heartbeat(nodeId, 10, committed, 0);
    heartbeat(nodeId, applied, committed, STALL_NS);
    peers.onEcho(nodeId, 5, 0, probationNs);

    assertEquals(expected, peers.appliedByBusyJoiner(BACKLOG, STALL_NS, STALL_NS), what);
    assertEquals(0, peers.appliedByBusyJoiner(BACKLOG, STALL_NS, 2 * STALL_NS), "it is silent");
  }

  @Test
  void shouldNotCountAMember() {
    heartbeat(1, 10, 500, 0);
    peers.onView(new View(1, 1, 0, List.of(new Member(0, 4), new Member(1, 5))));

    assertEquals(0, peers.appliedByBusyJoiner(BACKLOG, STALL_NS, 0));
  }
}
