package io.hotpair.engine.lab.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.kernel.node.membership.Durability;
import io.hotpair.engine.lab.simulator.base.Mix;
import io.hotpair.engine.lab.simulator.base.Reached;
import io.hotpair.engine.lab.simulator.base.Situation;
import io.hotpair.engine.lab.simulator.bugs.Focus;
import io.hotpair.engine.lab.simulator.cluster.BugInjector;
import io.hotpair.engine.lab.simulator.cluster.SimWatchdog;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.RunKind;
import io.hotpair.engine.lab.simulator.plan.SimulationOptions;
import io.hotpair.engine.lab.simulator.scripts.TestScenarios;
import io.hotpair.engine.lab.simulator.service.UserService;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Simulation runs from fixed ranges of seeds, which {@code -Dhotpair.test.seed=N} moves. To repeat
 * one run, use {@code hotpair simulate --from SEED --seeds 1 --kinds KIND --nodes N --watchdogs N}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SimulationTest {
  private static final long FIRST_SEED = Long.getLong("hotpair.test.seed", 1);
  private static final int QUICK_SEEDS = 40;
  private static final int QUICK_REPEATED_SEEDS = 20;
  private static final int REPEATED_SEEDS = 400;
  private static final int FURTHER_SEEDS = 1_000;
  private static final int EVENTS = 80;
  private static final int THREADS = Runtime.getRuntime().availableProcessors();
  private static final int GATE_SEEDS = 100;
  private static final int SYSTEM_SEEDS = 80;
  private static final int RECOVERY_SEEDS = 50;
  private static final int LONG_LIFE_SEEDS = 2;

  /** The ranges that have run, so that a test can count what other tests' runs have reached. */
  private final Map<Runs, SimulationReport> reports = new HashMap<>();

  private record Runs(SeedRange seeds, SimulationOptions options) {}

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void shouldPassAndReproduceTheFirstRuns(int nodes) {
    SimulationReport report = run(0, QUICK_REPEATED_SEEDS, nodes, true);

    for (String batches :
        List.of("offer batches", "record batches", "catch-up batches", "answer batches")) {
      assertTrue(report.count(batches) >= 10 * QUICK_REPEATED_SEEDS, report::summary);
    }
  }

  @Test
  void shouldSplitTruncateAndPauseInsideBatches() {
    Set<Fault> faults = Set.of(Fault.SPLIT_BATCH, Fault.SNAPSHOT, Fault.CLIENT_STALL);
    SimulationReport report =
        run(
            new SeedRange(FIRST_SEED, QUICK_SEEDS, THREADS, false),
            new SimulationOptions(RunKind.TRANSIENT, 2, 1, faults, UserService.NONE));

    for (Situation inside :
        List.of(
            Situation.SPLIT_BATCH,
            Situation.TRUNCATION_INSIDE_BATCH,
            Situation.PAUSE_INSIDE_BATCH)) {
      assertTrue(report.count(inside) >= 5, report::summary);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  @Tag("slow")
  @Tag("optimized")
  void shouldPassAndReproduceFurtherRuns(int nodes) {
    run(QUICK_REPEATED_SEEDS, REPEATED_SEEDS - QUICK_REPEATED_SEEDS, nodes, true);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  @Tag("slow")
  @Tag("optimized")
  void shouldPassFurtherRuns(int nodes) {
    run(REPEATED_SEEDS, FURTHER_SEEDS, nodes, false);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  @Tag("slow")
  @Tag("optimized")
  void shouldPassWithSeveralWatchdogs(int count) {
    run(RunKind.TRANSIENT, REPEATED_SEEDS, count);
  }

  @Test
  void shouldKeepCommittingUnderPermanentFaults() {
    SimulationReport report = run(RunKind.PERMANENT, QUICK_SEEDS, 2);
    assertTrue(report.count("cores that kept committing") >= QUICK_SEEDS / 3, report::summary);
  }

  @Test
  @Tag("slow")
  void shouldStayBoundedOverALongLife() {
    SimulationReport report = run(RunKind.LONG_LIFE, 1, 2);
    assertTrue(report.count("sessions") >= 200, report::summary);
  }

  @Test
  @Tag("slow")
  void shouldLoseOnlyWhatAnOperatorHasConfirmed() {
    SimulationReport report = run(RunKind.RECOVERY, 20, 2);
    assertTrue(report.count(Situation.FORCED_PROMOTION) >= 10, report::summary);
    assertTrue(report.count(Situation.JOURNAL_SET_ASIDE) >= 10, report::summary);
  }

  @Test
  @Tag("slow")
  @Tag("optimized")
  @Tag("gate")
  void shouldSwitchAndLoseSites() {
    SimulationReport switches = run(RunKind.SITE_SWITCH, QUICK_SEEDS, 1);
    assertTrue(switches.count("site switches") >= 2 * QUICK_SEEDS, switches::summary);
    assertTrue(
        switches.count("partitioned switches that serve") >= 2 * QUICK_SEEDS, switches::summary);
    assertTrue(switches.count("reversed site switches") >= 10, switches::summary);
    SimulationReport losses = run(RunKind.SITE_LOSS, QUICK_SEEDS, 1);
    assertTrue(losses.count(Situation.JOURNAL_SET_ASIDE) >= QUICK_SEEDS, losses::summary);
    assertTrue(losses.count(Situation.SHARED_HISTORY_KEPT) >= QUICK_SEEDS, losses::summary);
  }

  @ParameterizedTest
  @EnumSource(names = {"SITE_SWITCH", "SITE_LOSS"})
  @Tag("slow")
  @Tag("optimized")
  void shouldPassRunsOfSitesWithAStandbyWatchdog(RunKind kind) {
    run(kind, 2 * QUICK_SEEDS, 2);
  }

  @Test
  void shouldPassAndReproduceTheFirstRunsOfSystems() {
    SimulationReport report =
        run(new SeedRange(FIRST_SEED, 6, THREADS, true), options(2).with(RunKind.SYSTEM));
    assertTrue(report.count("outputs through links") >= 100, report::summary);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  @Tag("slow")
  @Tag("optimized")
  @Tag("gate")
  void shouldPassFurtherRunsOfSystems(int watchdogs) {
    SimulationReport report = run(RunKind.SYSTEM, SYSTEM_SEEDS, watchdogs);
    assertTrue(report.count("pruned outputs of links") >= 5, report::summary);
    for (Situation event :
        List.of(Situation.LINK_STOPPED, Situation.LINK_MOVED, Situation.FORCED_PROMOTION)) {
      assertTrue(report.count(event) >= 5, report::summary);
    }
  }

  /** With few faults, because a restart would hide a node that a claim has stalled. */
  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  @Tag("slow")
  @Tag("optimized")
  @Tag("gate")
  void shouldNotBeHeldUpByInProcessClaims(int nodes) {
    Set<Fault> faults = Set.of(Fault.IN_PROCESS_CLIENT, Fault.MOVE, Fault.STALL);
    SimulationReport report =
        run(
            new SeedRange(FIRST_SEED, QUICK_SEEDS, THREADS, false),
            new SimulationOptions(RunKind.TRANSIENT, nodes, 1, faults, UserService.NONE));
    assertTrue(report.count(Situation.ABANDONED_CLAIM) > 0, report::summary);
    assertTrue(report.count(Situation.VIEW_CHANGE_DURING_CLAIM) > 0, report::summary);
  }

  @Test
  void shouldReportTheOutputsThatACorruptLogHasLost() {
    Focus focus =
        Focus.detectedBy("outputs-are-kept", Fault.SNAPSHOT)
            .scenario(TestScenarios::corruptTheOnlyOutputLog);
    long gaps = 0;
    for (long seed = 1; seed <= QUICK_SEEDS && gaps == 0; seed++) {
      SimRunResult result = Simulator.run(seed, focus, BugInjector.NONE);
      assertFalse(result.isFailed(), () -> result.seed() + ": " + result.violation());
      gaps += result.totals().reached().times(Situation.OUTPUT_GAP);
    }
    assertTrue(gaps > 0, "no subscriber needed a lost output");
  }

  @ParameterizedTest
  @EnumSource(names = {"FORCED", "FORCED_WHEN_ALONE"})
  void shouldFormAndKeepAPairOnSlowDisks(Durability durability) {
    Focus focus =
        Focus.detectedBy("none", Fault.SNAPSHOT)
            .durability(durability)
            .scenario(TestScenarios::rejoinOnSlowDisks);
    for (long seed = 1; seed <= 5; seed++) {
      SimRunResult result = Simulator.run(seed, focus, BugInjector.NONE);
      assertFalse(result.isFailed(), () -> result.seed() + ": " + result.violation());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  @Tag("slow")
  @Tag("optimized")
  @Tag("gate")
  void shouldPassFurtherRunsWithPermanentFaultsAndLongLives(int watchdogs) {
    run(RunKind.PERMANENT, GATE_SEEDS, watchdogs);
    run(RunKind.LONG_LIFE, LONG_LIFE_SEEDS, watchdogs);
    run(RunKind.RECOVERY, RECOVERY_SEEDS, watchdogs);
  }

  /** Only the transient runs are this test's own. The gate's other tests make the rest anyway. */
  @Test
  @Tag("slow")
  @Tag("optimized")
  @Tag("gate")
  void shouldReachEveryRareSituationAndCapacity() {
    Reached reached = new Reached();
    for (int watchdogs : new int[] {1, 3}) {
      run(RunKind.TRANSIENT, GATE_SEEDS, watchdogs).addReachedTo(reached);
      run(RunKind.PERMANENT, GATE_SEEDS, watchdogs).addReachedTo(reached);
      run(RunKind.LONG_LIFE, LONG_LIFE_SEEDS, watchdogs).addReachedTo(reached);
      run(RunKind.RECOVERY, RECOVERY_SEEDS, watchdogs).addReachedTo(reached);
      run(RunKind.SYSTEM, SYSTEM_SEEDS, watchdogs).addReachedTo(reached);
    }
    run(RunKind.SITE_SWITCH, QUICK_SEEDS, 1).addReachedTo(reached);
    run(RunKind.SITE_LOSS, QUICK_SEEDS, 1).addReachedTo(reached);

    reached.table().forEach(System.out::println);
    assertEquals(List.of(), reached.missed(), "what no run has reached");
  }

  private SimulationReport run(RunKind kind, int seeds, int watchdogs) {
    return run(
        new SeedRange(FIRST_SEED, seeds, THREADS, false),
        options(2).with(kind).withSize(Math.max(2, watchdogs), watchdogs));
  }

  private SimulationReport run(int offset, int seeds, int nodes, boolean isTwice) {
    return run(new SeedRange(FIRST_SEED + offset, seeds, THREADS, isTwice), options(nodes));
  }

  private SimulationReport run(SeedRange seeds, SimulationOptions options) {
    SimulationReport report =
        reports.computeIfAbsent(
            new Runs(seeds, options), runs -> Simulator.run(seeds, options, result -> {}));
    System.out.println(options.label() + ": " + report.summary());
    List<SimRunResult> failures = report.failures();
    assertTrue(failures.isEmpty(), () -> describe(failures, options));
    return report;
  }

  private static SimulationOptions options(int nodes) {
    return SimulationOptions.of(nodes, UserService.NONE);
  }

  private static String describe(List<SimRunResult> failures, SimulationOptions options) {
    SimRunResult first = failures.get(0);
    SimRunResult traced = Simulator.trace(first.seed(), options, EVENTS);
    return String.format(
        Locale.ROOT,
        "%d runs failed; seed %d with %d nodes: %s%n%s%n%s",
        failures.size(),
        first.seed(),
        options.nodes(),
        first.violation().getMessage(),
        first.inputs().mix(),
        String.join(System.lineSeparator(), traced.trace()));
  }

  @Test
  void shouldFailTheRunIfTheWatchdogThrows() {
    BugInjector thrower =
        new BugInjector() {
          @Override
          public boolean afterStep(SimWatchdog watchdog) {
            throw new IllegalStateException("a fault of the watchdog");
          }
        };
    SimRunResult result = Simulator.run(7, 3, 1, Fault.all(), thrower, 0);
    assertEquals("nobody-fails", result.violation().invariant());
    assertTrue(result.violation().getMessage().contains("a fault of the watchdog at "));
  }

  @Test
  void shouldGiveTheSameDigestWithAndWithoutATextTrace() {
    SimRunResult kept = Simulator.run(7, 3, 1, Fault.all(), BugInjector.NONE, EVENTS);
    SimulationReport report = Simulator.run(new SeedRange(7, 1, 1, true), options(3), result -> {});
    assertEquals(EVENTS, kept.trace().size());
    assertEquals(Mix.of(7, kept.traceDigest()), report.digest());
  }

  @Test
  void shouldGiveDifferentTracesForDifferentSeeds() {
    assertNotEquals(
        Simulator.run(1, 2, 1, Fault.all(), BugInjector.NONE, 0).traceDigest(),
        Simulator.run(2, 2, 1, Fault.all(), BugInjector.NONE, 0).traceDigest());
  }

  @Test
  @Tag("slow")
  @Tag("optimized")
  void shouldDoTheSameWhateverTheNumberOfThreads() {
    assertEquals(
        Simulator.run(new SeedRange(1, 40, 1, false), options(2), result -> {}).digest(),
        Simulator.run(new SeedRange(1, 40, 2, false), options(2), result -> {}).digest());
  }
}
