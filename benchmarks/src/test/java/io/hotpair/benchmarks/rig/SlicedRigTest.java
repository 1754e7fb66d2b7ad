package io.hotpair.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.rig.SteadyRig.Contender;
import io.hotpair.benchmarks.system.BarePart;
import io.hotpair.benchmarks.system.BenchSystem;
import io.hotpair.benchmarks.system.RunningSystem;
import io.hotpair.engine.process.CommandException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SlicedRigTest {
  @TempDir private Path directory;

  @Test
  @Tag("slow")
  void shouldAlternateTenSlicesAndSayWhetherASnapshotRan() {
    var results =
        new ResultCollector(
            new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8));
    List<BenchSystem> systems = List.of(BarePart.RING, BarePart.QUEUE);

    results.gather(SlicedRig.ifWarm(latency(0.01)), systems, 1);

    assertEquals(
        IntStream.rangeClosed(1, 10)
            .boxed()
            .flatMap(n -> Stream.of("ring alone " + n, "queue alone " + n))
            .toList(),
        results.results().stream().map(run -> run.system() + " " + run.run()).toList());
    for (RunResult slice : results.results()) {
      assertEquals(0.0, slice.figures().get(RunResult.SNAPSHOT_RAN));
    }
  }

  @Test
  @Tag("slow")
  void shouldNameTheSystemWhoseSliceFails() {
    var results =
        new ResultCollector(
            new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8));
    Rig rig = SlicedRig.ifWarm(new FailingRig(latency(0.01), BarePart.QUEUE));

    CommandException e =
        assertThrows(
            CommandException.class,
            () -> results.gather(rig, List.of(BarePart.RING, BarePart.QUEUE), 1));

    assertEquals("while measuring queue alone, an output is missing", e.getMessage());
  }

  @Test
  @Tag("slow")
  void shouldGiveBothSystemsTheSameOperationsInSeventyShortPairs() {
    var results =
        new ResultCollector(
            new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8));
    LoadOptions options = latency(0.01).options();
    Rig rig =
        new SlicedRig(new ShortSliceRig(options, List.of(1_000L)), Slices.ofShort(options, 60));

    results.gather(rig, List.of(BarePart.RING, BarePart.QUEUE), 1);

    assertEquals(
        IntStream.rangeClosed(1, 70)
            .boxed()
            .flatMap(n -> Stream.of("ring alone " + n + ": 90.0", "queue alone " + n + ": 90.0"))
            .toList(),
        results.results().stream()
            .map(run -> run.system() + " " + run.run() + ": " + run.figures().get("answered"))
            .toList());
  }

  @ParameterizedTest
  @ValueSource(ints = {59, 201})
  void shouldRefuseShortSlicesOfAnotherLength(int millis) {
    Exception e =
        assertThrows(
            IllegalArgumentException.class, () -> Slices.ofShort(latency(1).options(), millis));

    assertEquals("--slice-ms must be from 60 to 200", e.getMessage());
  }

  @Test
  void shouldMeasureColdProcessesInOnePiece() {
    SteadyRig cold = latency(0);

    assertEquals(cold, SlicedRig.ifWarm(cold));
  }

  private SteadyRig latency(double warmUpSeconds) {
    var options = new LoadOptions(0, Optional.empty(), 1, 1, 1, warmUpSeconds, 0.5, directory);
    return new LatencyRig(options, List.of(1_000L), false);
  }

  /** Fails the first slice of one system. */
  private record FailingRig(SteadyRig rig, BenchSystem failing) implements SteadyRig {
    @Override
    public LoadOptions options() {
      return rig.options();
    }

    @Override
    public int loads() {
      return rig.loads();
    }

    @Override
    public Contender start(BenchSystem system) {
      Contender real = rig.start(system);
      return system.equals(failing) ? new FailingContender(real) : real;
    }
  }

  private record FailingContender(Contender real) implements Contender {
    @Override
    public RunningSystem system() {
      return real.system();
    }

    @Override
    public void poll() {
      real.poll();
    }

    @Override
    public void warmUp(int load) {
      real.warmUp(load);
    }

    @Override
    public RunResult measure(int load, int run, double leadSeconds, double seconds) {
      throw new CommandException("an output is missing");
    }

    @Override
    public void close() {
      real.close();
    }
  }
}
