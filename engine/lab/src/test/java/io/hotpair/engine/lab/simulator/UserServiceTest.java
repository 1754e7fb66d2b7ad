package io.hotpair.engine.lab.simulator;

import static io.hotpair.testing.TextAssertions.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.lab.simulator.base.Violation;
import io.hotpair.engine.lab.simulator.plan.Fault;
import io.hotpair.engine.lab.simulator.plan.SimulationOptions;
import io.hotpair.engine.lab.simulator.service.ServiceFaults;
import io.hotpair.engine.lab.simulator.service.UserService;
import io.hotpair.engine.service.Operation;
import io.hotpair.engine.service.ReplicatedService;
import io.hotpair.engine.service.ServiceContext;
import io.hotpair.engine.service.SnapshotInput;
import io.hotpair.engine.service.SnapshotOutput;
import io.hotpair.engine.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Tests a user's service in the simulator. */
@Tag("slow")
@Tag("optimized")
@Execution(ExecutionMode.CONCURRENT)
class UserServiceTest {
  private static final int SEEDS = 40;
  private static final List<byte[]> OPERATIONS =
      List.of(new byte[] {1}, new byte[] {2}, new byte[] {4});

  /** Adds up its operations and answers with the sum. Now and then a timer adds to the sum. */
  private static class Adder implements ReplicatedService {
    private final boolean isForgetful;
    private ServiceContext context;
    private long sum;

    Adder(boolean isForgetful) {
      this.isForgetful = isForgetful;
    }

    @Override
    public void onStart(ServiceContext serviceContext) {
      context = serviceContext;
    }

    @Override
    public int onOperation(Operation operation, MutableDirectBuffer answer) {
      sum += operation.buffer().getByte(operation.offset());
      if (sum % 10 == 0) {
        context.scheduleTimer(sum, operation.timestampNs() + 1_000_000);
      }
      answer.putLong(0, sum);
      return Long.BYTES;
    }

    @Override
    public void onTimer(long correlationId, long timestampNs) {
      sum += correlationId;
    }

    @Override
    public void writeSnapshot(SnapshotOutput output) {
      UnsafeBuffer frame = new UnsafeBuffer(new byte[Long.BYTES]);
      frame.putLong(0, isForgetful ? 0 : sum);
      output.frame(frame, 0, Long.BYTES);
    }

    @Override
    public void readSnapshot(SnapshotInput input) {
      input.poll((buffer, offset, length) -> sum = buffer.getLong(offset));
    }
  }

  private static Set<String> brokenBy(Supplier<ReplicatedService> services) {
    UserService userService = new UserService(services, OPERATIONS);
    return Simulator.run(
            new SeedRange(1, SEEDS, 1, false), SimulationOptions.of(2, userService), result -> {})
        .failures()
        .stream()
        .map(result -> result.violation().invariant())
        .collect(Collectors.toSet());
  }

  @Test
  void shouldPassWithACorrectService() {
    assertEquals(Set.of(), brokenBy(() -> new Adder(false)));
  }

  @Test
  void shouldDiscardEveryInstanceOnce() {
    List<AtomicInteger> discards = new ArrayList<>();
    Supplier<ReplicatedService> services =
        () -> {
          AtomicInteger own = new AtomicInteger();
          discards.add(own);
          return new Adder(false) {
            @Override
            public void onInstanceDiscarded() {
              own.incrementAndGet();
            }
          };
        };
    Simulation.of(services).operations(OPERATIONS).seeds(1, 3).run();
    assertEquals(List.of(1), discards.stream().map(AtomicInteger::get).distinct().toList());
  }

  @Test
  void shouldFindStateThatASnapshotForgets() {
    Set<String> broken = brokenBy(() -> new Adder(true));
    assertTrue(broken.contains("one-state-of-the-service"), broken::toString);
  }

  @Test
  void shouldReportAReadBeyondTheOperation() {
    Simulation simulation =
        Simulation.of(() -> new Adder(false)).operations(List.of(new byte[0])).seeds(1, 1);
    assertContains(
        assertThrows(AssertionError.class, simulation::run).getMessage(),
        "the-service-keeps-its-bounds",
        "Adder.onOperation");
  }

  @Test
  void shouldReportTheSeedAndTheMinimizedRun() {
    Simulation.of(() -> new Adder(false)).operations(OPERATIONS).seeds(1, SEEDS).run();
    Simulation forgetful = Simulation.of(() -> new Adder(true)).operations(OPERATIONS);
    AssertionError failure =
        assertThrows(AssertionError.class, () -> forgetful.seeds(1, SEEDS).run());
    String[] lines = failure.getMessage().split("\n", 3);
    assertTrue(lines[0].matches("seed \\d+ with 2 nodes: one-state-of-the-service.+"), lines[0]);
    assertTrue(
        lines[1].matches(
            "minimized to:  .*(SNAPSHOT x \\d|SHORT_RETENTION).*; \\d+ operations; .+"),
        lines[1]);
  }

  /** Minimization must keep the snapshot fault, because the bug shows only with snapshots. */
  @Test
  void shouldLeaveOutWhatAFailureDoesNotNeed() {
    UserService userService = new UserService(() -> new Adder(true), OPERATIONS);
    // Without scheduled snapshots, each snapshot is a single fault that can be left out.
    SimulationOptions options =
        SimulationOptions.of(2, userService)
            .with(EnumSet.complementOf(EnumSet.of(Fault.SHORT_RETENTION)));
    SimRunResult whole =
        Simulator.run(new SeedRange(1, SEEDS, 1, false), options, result -> {}).failures().get(0);
    MinimizedRun least = MinimizedRun.of(whole, options, 0, Duration.ofHours(1));
    SimRunResult left = least.result();
    assertEquals(whole.violation().invariant(), left.violation().invariant());
    assertTrue(least.kinds().contains(Fault.SNAPSHOT), least::toString);
    assertTrue(left.inputs().happened().size() <= 4, least::toString);
    assertTrue(left.inputs().happened().size() < whole.inputs().happened().size(), least::toString);
    assertTrue(
        left.inputs().limits().operations() <= whole.inputs().limits().operations(),
        least::toString);
  }

  private static String reportOf(Supplier<ReplicatedService> services) {
    UserService user = new UserService(services, OPERATIONS);
    for (long seed = 1; seed <= SEEDS; seed++) {
      Violation found = Simulator.trace(seed, SimulationOptions.of(2, user), 0).violation();
      if (found != null) {
        return found.getMessage() + ServiceFaults.explain(found, user);
      }
    }
    return "nothing was found";
  }

  @Test
  void shouldBlameTheSnapshotOnlyIfNewInstancesAgree() {
    assertContains(
        reportOf(() -> new Adder(true)),
        "first answer that differs: operation ",
        ", restored from a snapshot)",
        "look for state that writeSnapshot leaves out");
    assertContains(
        reportOf(() ->
            new Adder(false) {
              @Override
              public long digest() {
                return hashCode();
              }
            }),
        "first digest that differs: operation 1 {\"hex\":\"01\"}",
        "look for an identity hash code");
  }

  @Test
  void shouldReportAnExceptionThatANodeWouldSurvive() {
    assertContains(
        reportOf(() ->
            new Adder(false) {
              @Override
              public void writeSnapshot(SnapshotOutput output) {
                throw new IllegalStateException("not written yet");
              }
            }),
        "the service has failed at writeSnapshot",
        "writeSnapshot(UserServiceTest.java:");
  }

  @Test
  void shouldStopMinimizingAtTheTimeLimit() {
    SimulationOptions options =
        SimulationOptions.of(2, new UserService(() -> new Adder(true), OPERATIONS));
    SimRunResult whole =
        LongStream.rangeClosed(1, SEEDS)
            .mapToObj(seed -> Simulator.trace(seed, options, 0))
            .filter(SimRunResult::isFailed)
            .findFirst()
            .orElseThrow();

    MinimizedRun least = MinimizedRun.of(whole, options, 0, Duration.ZERO);

    assertEquals(whole.traceDigest(), least.result().traceDigest());
    assertContains(least.toString(), "the time for minimizing has run out");
  }
}
