package io.hotpair.engine.kernel.node.membership;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.node.LogRig;
import io.hotpair.engine.protocol.View;
import org.junit.jupiter.api.Test;

class ForcedNodesTest {
  private static final View PAIR = LogRig.view(1, 1, 0, 0, 10, 1, 11);

  private final ForcedNodes forced = new ForcedNodes(0, new PeerTable());

  @Test
  void shouldAckOnlyIfAStandbyOfTheViewHasReported() {
    forced.onReport(0, 10);
    forced.onReport(1, 9);
    assertFalse(forced.isAckAwaited(PAIR));

    forced.onReport(1, 11);
    assertTrue(forced.isAckAwaited(PAIR));
  }

  @Test
  void shouldOverlapFsyncsOnlyInAViewOfSeveralForcedNodes() {
    forced.onReport(1, 11);
    assertFalse(forced.mayOverlapFsyncs(PAIR));

    forced.awaitPrimary();
    assertTrue(forced.mayOverlapFsyncs(PAIR));
    assertFalse(forced.mayOverlapFsyncs(LogRig.view(2, 1, 0, 0, 10)));
  }
}
