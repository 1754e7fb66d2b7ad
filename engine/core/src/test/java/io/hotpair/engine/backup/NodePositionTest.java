package io.hotpair.engine.backup;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.node.NodeState;
import io.hotpair.engine.internal.status.NodeStatus;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class NodePositionTest {
  private static final long PARTITIONED_NS = 5_000_000_000L;

  @Test
  void aPartitionedNodeShouldNotBeCurrent() {
    assertTrue(isCurrent("primary", NodeState.SEQUENCING, 0, 3));
    assertFalse(isCurrent("primary", NodeState.SEQUENCING, PARTITIONED_NS, 0));
    assertFalse(isCurrent("observer", NodeState.OBSERVING, PARTITIONED_NS, 0));
  }

  @Test
  void anObserverShouldBeCurrentOnlyAfterItHasAppliedItsJournal() {
    assertTrue(isCurrent("observer", NodeState.OBSERVING, 0, 0));
    assertFalse(isCurrent("observer", NodeState.ALIGNING, 0, 0));
    assertFalse(isCurrent("observer", NodeState.OBSERVING, 0, 1000));
  }

  @Test
  void anObserverThatIsCutOffFromThePrimaryShouldNotBeCurrent() {
    assertTrue(isObserverCurrent(Map.of("primary silent ns", 1000L)));
    assertFalse(isObserverCurrent(Map.of("primary silent ns", PARTITIONED_NS)));
    assertFalse(isObserverCurrent(Map.of("primary silent ns", Long.MAX_VALUE)));
    assertFalse(isObserverCurrent(Map.of("committed", 9L, "applied", 8L)));
  }

  @SuppressWarnings("EnumOrdinal") // the counter holds the ordinal
  private static boolean isObserverCurrent(Map<String, Long> others) {
    Map<String, Long> counters = new HashMap<>(others);
    counters.put("state", NodeState.OBSERVING.ordinal() + 1L);
    return NodePosition.isCurrent(new NodeStatus("observer", counters));
  }

  @SuppressWarnings("EnumOrdinal") // the counter holds the ordinal
  private static boolean isCurrent(String role, NodeState state, long watchdogSilentNs, long lag) {
    Map<String, Long> counters =
        Map.of("state", state.ordinal() + 1L, "watchdog silent ns", watchdogSilentNs, "lag", lag);
    return NodePosition.isCurrent(new NodeStatus(role, counters));
  }
}
