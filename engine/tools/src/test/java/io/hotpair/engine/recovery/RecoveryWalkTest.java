package io.hotpair.engine.recovery;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.hotpair.engine.config.ThreadingMode;
import io.hotpair.engine.process.FreePorts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs the recovery procedures in combination, and checks that they lose only what they state (R1).
 * {@code -Dwalk} selects other walks than the fixed ones:
 *
 * <ul>
 *   <li>{@code pairs}: every ordered pair of steps, which takes over 7 minutes on two idle cores.
 *   <li>{@code 20m}: random walks of 40 steps, started for this long (s, m or h). Their seeds count
 *       up from {@code -Dhotpair.test.seed}.
 *   <li>{@code skip,prune:full}: these steps ({@link Step}) with their options ({@link Variant}).
 *       Walks that are separated by {@code /} run side by side.
 *   <li>{@code dedicated,skip}: the same, with dedicated threads on the nodes and the observer.
 *   <li>{@code system,source.skip,target.restore}: a {@link SystemWalk}. {@code dedicated} may
 *       follow {@code system}. {@code system,20m} runs random ones of 20 steps.
 *   <li>{@code sites,moved:kill_primary}: a {@link SiteWalk}. {@code sites,all} tries every fault
 *       at every step, and {@code sites,20m} runs random switches.
 * </ul>
 *
 * <p>In pair walks and random walks, the seed draws the options. Three of four start from an aged
 * cluster, and one of three uses dedicated threads. A failed walk keeps its directories, event logs
 * and a thread dump, and prints the options that repeat it. {@code -Dwalk.timeout.s=15} shortens
 * the wait for a stuck cluster.
 *
 * <p>The faults have limits. A power failure erases only unsynced records and outputs, and changes
 * the boot id. A crash falls between two duty cycles or inside a snapshot callback. In a system
 * with dedicated threads, the media driver still sends what the crashed node had offered. A lost
 * watchdog shuts down cleanly, an upgrade changes only the service's build, and the observer is in
 * the settings from the start. Only the simulator has network faults.
 */
final class RecoveryWalkTest {
  private static final String FIXED =
      """
      failover, accept, skip, restore, repair:journal, add_observer, prune:pruned,
      promote_without_register, return_node, return_watchdog, takeover, power_failure, backup, skip,
      upgrade, empty_node, promote, skip, return_node, move_cluster, promote_observer,
      return_watchdog, restore_earlier, promote_each, return_node, roll_back, return_node, import
      /
      dedicated, prune:full, empty_node:pruned:copy:kill, failover:full:copy:promote, return_node,
      repair:outputs:cold, empty_node:quiet:transfer:kill_peer, repair:journal:emptied:kill,
      prune:pruned:write:kill, failover:pruned:restore:kill_and_promote, return_node, hang
      """;

  private static final String FIXED_SYSTEM =
      """
      system, source.skip, link.skip, target.promote, source_alone.promote, target_late.restore,
      source.restore, source.promote, link.backlog
      """;

  private static final String FIXED_SITES =
      """
      sites, begun:reverse, admitted:kill_primary, moved:kill_watchdog, nothing:lose_origin,
      nothing:power_failure
      """;
  private static final String PAIRS = "pairs";
  private static final String CHOICE =
      System.getProperty("walk", String.join("/", FIXED, FIXED_SYSTEM, FIXED_SITES));
  private static final long SEED = Long.getLong("hotpair.test.seed", 1);

  /** A walk mostly waits, so the walks run side by side. */
  @TestFactory
  @Tag("slow")
  @Tag("gate")
  @Execution(ExecutionMode.CONCURRENT)
  Stream<DynamicTest> proceduresLoseOnlyWhatTheyState() {
    if (CHOICE.matches("(" + SystemWalk.PREFIX + "|" + SiteWalk.PREFIX + ")?\\d+[smh]")) {
      return Stream.of(dynamicTest("random walks for " + CHOICE, RecoveryWalkTest::walkAtRandom));
    }
    List<? extends Walkable> walks =
        (CHOICE.equals(PAIRS) ? Walk.allPairs(SEED) : parse(CHOICE, SEED)).toList();
    int nextPort = FreePorts.findBase(walks.stream().mapToInt(Walkable::clusters).sum());
    List<DynamicTest> tests = new ArrayList<>();
    for (Walkable walk : walks) {
      int portBase = nextPort;
      tests.add(dynamicTest(walk.toString(), () -> walk.run(portBase)));
      nextPort += Cluster.PORTS * walk.clusters();
    }
    return tests.stream();
  }

  /** Continues after a failed walk, and reports all failures at the end. */
  private static void walkAtRandom() {
    LongFunction<Walkable> draw =
        CHOICE.startsWith(SystemWalk.PREFIX)
            ? SystemWalk::random
            : CHOICE.startsWith(SiteWalk.PREFIX) ? SiteWalk::random : Walk::random;
    Duration duration = Duration.parse("PT" + CHOICE.substring(CHOICE.indexOf(',') + 1));
    long endNs = System.nanoTime() + duration.toNanos();
    assertAll(
        Stream.iterate(SEED, next -> System.nanoTime() - endNs < 0, next -> next + 1)
            .map(draw::apply)
            .map(walk -> () -> walk.run(FreePorts.findBase(walk.clusters()))));
  }

  private static Stream<Walkable> parse(String choice, long seed) {
    return Stream.of(choice.split("/", -1))
        .map(String::strip)
        .map(text ->
            text.startsWith(SystemWalk.PREFIX)
                ? SystemWalk.parse(seed, text)
                : text.startsWith(SiteWalk.PREFIX)
                    ? SiteWalk.parse(seed, text)
                    : Walk.parse(seed, text));
  }

  @Test
  void theFixedSystemWalkHasEveryScopeAndEveryStepOfTheLink() {
    List<SystemStep> steps = SystemWalk.parse(1, FIXED_SYSTEM).steps();
    assertEquals(
        Set.of(SystemStep.Scope.values()),
        steps.stream()
            .filter(SystemStep.InCluster.class::isInstance)
            .map(step -> ((SystemStep.InCluster) step).scope())
            .collect(Collectors.toSet()));
    assertTrue(steps.containsAll(List.of(SystemStep.OfLink.values())));
  }

  @Test
  void drawnSystemWalksCanBeRepeated() {
    for (long seed = 1; seed <= 20; seed++) {
      SystemWalk walk = SystemWalk.random(seed);
      assertEquals(walk, SystemWalk.parse(seed, walk.text()));
    }
  }

  @Test
  void theFixedWalksHaveEveryStepAndEveryOption() {
    assertEquals(
        words(
            Stream.of(Step.values())
                .flatMap(step -> Variant.groups(step).stream())
                .flatMap(List::stream)),
        words(
            Stream.of(FIXED.split("/", -1)).flatMap(text -> Walk.parse(1, text).steps().stream())));
  }

  private static Set<Enum<?>> words(Stream<Variant> variants) {
    Set<Enum<?>> words = new HashSet<>();
    variants.forEach(variant -> {
      words.add(variant.step());
      words.addAll(variant.options());
    });
    return words;
  }

  @Test
  void drawnWalksUseBothThreadingModesAndCanBeRepeated() {
    Set<ThreadingMode> modes = new HashSet<>();
    for (Walk walk : Walk.allPairs(1).toList()) {
      modes.add(walk.threads());
      assertEquals(walk, Walk.parse(walk.seed(), walk.text()));
    }
    assertEquals(Set.of(ThreadingMode.values()), modes);
  }

  @Test
  void thePairWalksHaveEveryOrderedPair() {
    Set<List<Step>> pairs = new HashSet<>();
    for (Walk walk : Walk.allPairs(1).toList()) {
      for (int i = 2; i <= walk.steps().size(); i++) {
        pairs.add(walk.steps().subList(i - 2, i).stream().map(Variant::step).toList());
      }
    }
    assertEquals(Step.values().length * Step.values().length, pairs.size());
  }
}
