package io.hotpair.engine.kernel.watchdog;

import static io.hotpair.engine.kernel.watchdog.FakeSite.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.model.NodeDetails;
import io.hotpair.engine.kernel.model.Position;
import io.hotpair.engine.kernel.watchdog.status.OperatorTexts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The watchdog has nodes 0 and 1 in the first site, and node 2 in west. */
class NodeDetailsTest {
  private final FakeSite site = FakeSite.withInactiveNode();

  private FakeProcess restart(int nodeId, NodeDetails details) {
    site.kill(nodeId);
    FakeProcess process = site.start(nodeId);
    process.details = details;
    site.run(5 * SECOND);
    return process;
  }

  @ParameterizedTest
  @CsvSource({"3, 4", "4, 3", "3, 12", "0, 0"})
  void shouldAcceptAnotherOrderAFurtherNodeAndNoSites(long first, long second) {
    FakeProcess process = restart(2, new NodeDetails(first, second, Position.START));
    assertTrue(process.incarnation > 0, process.refusal);
  }

  @Test
  void shouldRefuseANodeThatPutsAKnownNodeIntoAnotherSite() {
    FakeProcess process = restart(2, new NodeDetails(0b001, 0b110, Position.START));
    assertEquals(0, process.incarnation);
    assertTrue(process.refusal.contains("moves node 1 out of the site east"), process.refusal);
  }

  @Test
  void shouldNameASetAsideHistoryInAPlanOnlyIfItIsLonger() {
    site.kill(0);
    site.kill(1);
    assertFalse(planWithSetAside(1001).contains("longer history"));
    String plan = planWithSetAside(1002);
    assertTrue(
        plan.contains(
            "Node 2 has set a longer history aside, which ends at epoch 1, sequence 1002"),
        plan);
  }

  private String planWithSetAside(long sequence) {
    restart(2, new NodeDetails(0b011, 0b100, new Position(1, sequence)));
    return OperatorTexts.describe(site.watchdog.planPromotion(2, site.nowNs));
  }
}
