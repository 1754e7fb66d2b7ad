package io.hotpair.benchmarks.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EmbeddedSystemIT {
  @TempDir private Path directory;

  /** Every benchmark with a warm-up waits for this first. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void shouldReportTheEndOfTheWarmUp(boolean isAlone) {
    BenchSystem system =
        HotpairSystem.of(100, CorePlacement.ANY, Map.of("hotpair.warm.up", "failover"))
            .patient()
            .embedded(isAlone);
    try (Scratch scratch = Scratch.create(directory, system.name());
        RunningSystem running = system.start(scratch)) {
      RunningSystem.await(
          "the end of the warm-up", 180, running::isWarm, () -> LockSupport.parkNanos(10_000_000));
      assertEquals(0, running.leader());
    }
  }
}
