package io.hotpair.engine.internal.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.hotpair.engine.internal.counters.CounterName;
import io.hotpair.engine.kernel.node.membership.NodeState;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class NodePositionTest {
  private static final long STEP_NS = 100_000_000;
  private static final long NEVER = Long.MAX_VALUE;
  private static final Instant CLUSTER_TIME = Instant.ofEpochSecond(1000);
  private static final CounterName WATCHDOG = CounterName.WATCHDOG_SILENT_NS;
  private static final CounterName PRIMARY = CounterName.PRIMARY_SILENT_NS;
  private static final CounterName MEMBERS = CounterName.MEMBERS_SILENT_NS;
  private static final CounterName COMMITTED = CounterName.CLUSTER_COMMITTED;

  @Test
  void shouldBeCurrentAtTheClustersTimeOfItsLastContact() {
    assertEquals(
        CLUSTER_TIME.minusNanos(7),
        await("hot", step -> Map.of(WATCHDOG, 5L, PRIMARY, 7L)).currentAt());
  }

  @Test
  void shouldBeCurrentWithoutAWatchdogIfAllMembersConfirmTheView() {
    assertEquals(
        CLUSTER_TIME, await("primary", step -> Map.of(WATCHDOG, NEVER, MEMBERS, 0L)).currentAt());
  }

  @Test
  void shouldNotBeCurrentEvenIfThePartitionHasJustBegun() {
    for (String role : List.of("primary", "hot", "observer")) {
      assertNull(await(role, step -> Map.of(WATCHDOG, step * STEP_NS)).currentAt());
      assertNull(await(role, step -> Map.of(CounterName.SILENT_NS, step * STEP_NS)).currentAt());
    }
    assertNull(await("observer", step -> Map.of(PRIMARY, step * STEP_NS)).currentAt());
  }

  @Test
  void shouldWaitForABusyObserverButNotForOneThatIsFarBehind() {
    assertEquals(
        new NodePosition(4, 0, CLUSTER_TIME, NodePosition.UNKNOWN, NodePosition.UNKNOWN),
        await("observer", step -> Map.of(CounterName.APPLIED, step, COMMITTED, step + 3)));
    assertEquals(
        new NodePosition(50, 0, null, NodePosition.UNKNOWN, NodePosition.UNKNOWN),
        await("observer", step -> Map.of(CounterName.APPLIED, step, COMMITTED, 1000L)));
    assertNull(await("catching up", step -> Map.of()).currentAt());
  }

  @Test
  void shouldWaitOnThePrimaryForRecordsThatTheStandbyMayHaveAnswered() {
    assertEquals(
        new NodePosition(9, 0, CLUSTER_TIME, NodePosition.UNKNOWN, NodePosition.UNKNOWN),
        await(
            "primary",
            step ->
                Map.of(
                    CounterName.APPLIED, step, COMMITTED, step, CounterName.APPENDED, step + 8)));
  }

  @SuppressWarnings("EnumOrdinal") // the counter holds the ordinal
  private static NodePosition await(String role, LongFunction<Map<CounterName, Long>> atStep) {
    AtomicLong step = new AtomicLong();
    Supplier<Optional<NodeStatus>> readings =
        () -> {
          Map<CounterName, Long> counters = new HashMap<>(atStep.apply(step.incrementAndGet()));
          counters.put(CounterName.CLUSTER_TIME_US, CLUSTER_TIME.toEpochMilli() * 1000);
          counters.put(
              CounterName.STATE, role.equals("observer") ? NodeState.OBSERVING.ordinal() + 1L : 0);
          return Optional.of(new NodeStatus(role, counters));
        };
    return NodePosition.await(readings, () -> step.get() * STEP_NS).orElseThrow();
  }
}
