package io.hotpair.engine.lab.simulator;

import static org.junit.jupiter.api.Assertions.assertNull;

import io.hotpair.engine.lab.simulator.bugs.Focus;
import io.hotpair.engine.lab.simulator.cluster.BugInjector;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.RunKind;
import io.hotpair.engine.lab.simulator.plan.SimulationOptions;
import io.hotpair.engine.lab.simulator.service.UserService;
import java.util.Arrays;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The simulation runs that {@link MutationTest} gives to PIT. Each run is a test of its own, so
 * that PIT repeats only the runs that reach a mutant. The name keeps Maven from running this class.
 */
class MutationSeeds {
  static final String PROPERTY = "mutate.seeds";

  // An ordinary run installs a snapshot or repairs a node too rarely for a few seeds.
  private static final Focus JOINS =
      focusOn(Fault.SNAPSHOT, Fault.CRASH, Fault.CUT_NODES, Fault.SHORT_RETENTION);
  private static final Focus REPAIRS = focusOn(Fault.SNAPSHOT, Fault.CRASH, Fault.CORRUPTION);

  private static Focus focusOn(Fault... faults) {
    return Focus.detectedBy("any invariant", faults);
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong(PROPERTY, 1));
  }

  static Stream<Arguments> runs() {
    return Arrays.stream(RunKind.values())
        .filter(kind -> kind != RunKind.LONG_LIFE) // one such run takes seconds
        .flatMap(kind -> seeds().mapToObj(seed -> Arguments.of(kind, seed)));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void shouldPassAnOrdinaryRun(RunKind kind, long seed) {
    int nodes = 2 + (int) (seed % 2);
    SimulationOptions options = SimulationOptions.of(nodes, UserService.NONE).with(kind);
    assertNull(Simulator.trace(seed, options, 0).violation());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldPassARunWithManyJoins(long seed) {
    assertNull(Simulator.run(seed, JOINS, BugInjector.NONE).violation());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void shouldPassARunWithManyRepairs(long seed) {
    assertNull(Simulator.run(seed, REPAIRS, BugInjector.NONE).violation());
  }
}
