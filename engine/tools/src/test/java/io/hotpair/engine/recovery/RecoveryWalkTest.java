package io.hotpair.engine.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.engine.process.FreePorts;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs the recovery procedures in combination, and checks that they lose only what they state (R1).
 * CONTRIBUTING.md describes {@code -Dwalk}, which selects other walks than the fixed one.
 */
final class RecoveryWalkTest {
  private static final String FIXED =
      """
      failover, accept, skip, restore, repair, add_observer, prune, promote_without_register,
      return_node, return_watchdog, takeover, power_failure, backup, skip, upgrade, empty_node,
      promote, skip, return_node, move_cluster, promote_observer, return_watchdog, restore_earlier,
      promote_each, return_node, roll_back, return_node
      """;

  private static final String PAIRS = "pairs";
  private static final String CHOICE = System.getProperty("walk", FIXED);
  private static final long SEED = Long.getLong("hotpair.test.seed", 1);

  @TestFactory
  @Tag("slow")
  Stream<DynamicTest> proceduresLoseOnlyWhatTheyState() {
    return walks(CHOICE, SEED)
        .map(
            walk -> DynamicTest.dynamicTest(walk.toString(), () -> walk.run(FreePorts.findBase())));
  }

  /** A walk mostly waits, so these run side by side. */
  @TestFactory
  @Tag("slow")
  @Execution(ExecutionMode.CONCURRENT)
  Stream<DynamicTest> proceduresLoseOnlyWhatTheyStateInAllPairs() {
    if (!CHOICE.equals(PAIRS)) {
      return Stream.empty();
    }
    List<Walk> walks = Walk.allPairs(SEED).toList();
    int ports = FreePorts.findBase(walks.size());
    return walks.stream()
        .map(
            walk ->
                DynamicTest.dynamicTest(
                    walk.toString(), () -> walk.run(ports + 100 * walks.indexOf(walk))));
  }

  private static Stream<Walk> walks(String choice, long seed) {
    if (choice.equals(PAIRS)) {
      return Stream.empty();
    }
    if (choice.matches("\\d+[smh]")) {
      long endNs = System.nanoTime() + Duration.parse("PT" + choice).toNanos();
      return Stream.iterate(seed, next -> System.nanoTime() - endNs < 0, next -> next + 1)
          .map(Walk::random);
    }
    return Stream.of(choice.split("/", -1)).map(names -> Walk.parse(seed, names));
  }

  @Test
  void theFixedWalkHasEveryStep() {
    assertEquals(Set.of(Step.values()), Set.copyOf(Walk.parse(1, FIXED).steps()));
  }

  @Test
  void thePairWalksHaveEveryOrderedPair() {
    Set<List<Step>> pairs = new HashSet<>();
    for (Walk walk : Walk.allPairs(1).toList()) {
      for (int i = 2; i <= walk.steps().size(); i++) {
        pairs.add(walk.steps().subList(i - 2, i));
      }
    }
    assertEquals(Step.values().length * Step.values().length, pairs.size());
  }
}
