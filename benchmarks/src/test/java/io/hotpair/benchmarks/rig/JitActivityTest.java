package io.hotpair.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.hotpair.engine.internal.warmup.CompilerThreads;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class JitActivityTest {
  private static final long SECOND_NS = 1_000_000_000;

  @Test
  void shouldNeverBeQuietIfTheThreadsCannotBeRead() {
    JitActivity jit = new JitActivity(CompilerThreads.cpuMs(List.of(Path.of("/proc/-1"))));
    for (int s = 1; s < 10; s++) {
      assertFalse(jit.isQuiet(System.nanoTime() + s * SECOND_NS));
    }
  }
}
