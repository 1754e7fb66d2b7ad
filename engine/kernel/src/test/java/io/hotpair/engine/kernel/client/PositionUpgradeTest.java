package io.hotpair.engine.kernel.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;

/** A node of an earlier release cannot read a query that asks for a position. */
class PositionUpgradeTest extends SessionFixture {
  @Test
  void shouldSendTheQueryOnlyOnceTheNodesAreUpgraded() {
    ask();
    assertEquals(1, probes.size());
    receiveRules(8);
    assertEquals(
        List.of("1: the nodes report positions from rules version 9 on. Upgrade all nodes first"),
        told);
    ask();
    pass(21);
    assertEquals(List.of(), queries);
    receiveRules(9);
    pass(21);
    assertEquals(List.of(2L), queries);
    assertEquals(1, told.size());
  }

  private void ask() {
    session.query(new UnsafeBuffer(new byte[1]), 0, 1, QueryMode.withPosition("book"));
  }

  private void receiveRules(int rules) {
    UnsafeBuffer config = new UnsafeBuffer(new byte[5 * Integer.BYTES]);
    config.putInt(4 * Integer.BYTES, rules);
    receive(Reply.Kind.SESSION_OPENED, 0, config);
  }

  @Override
  public void onQueryRefused(long query, String reason) {
    told.add(query + ": " + reason);
  }
}
