package io.hotpair.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.hotpair.benchmarks.result.RunResult;
import io.hotpair.benchmarks.system.BarePart;
import io.hotpair.benchmarks.system.BenchSystem;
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
  void shouldMeasureColdProcessesInOnePiece() {
    SteadyRig cold = latency(0);

    assertEquals(cold, SlicedRig.ifWarm(cold));
  }

  private SteadyRig latency(double warmUpSeconds) {
    var options = new LoadOptions(0, Optional.empty(), 1, 1, 1, warmUpSeconds, 0.5, directory);
    return new LatencyRig(options, List.of(1_000L), false);
  }
}
