package io.hotpair.benchmarks.rig;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.hotpair.engine.internal.warmup.CompilerThreads;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class JitActivityTest {
  private static final long SECOND_NS = 1_000_000_000;

  @Test
  void shouldAskForRestsOnlyAfterABusyStep() {
    AtomicLong usedMs = new AtomicLong(1);
    JitActivity jit = new JitActivity(usedMs::get);
    usedMs.addAndGet(400);
    assertFalse(jit.isQuiet(System.nanoTime() + SECOND_NS));
    assertTrue(jit.wasBusy());
    usedMs.addAndGet(40);
    assertFalse(jit.isQuiet(System.nanoTime() + 2 * SECOND_NS));
    assertFalse(jit.wasBusy());
  }

  @Test
  void shouldNeverBeQuietIfTheThreadsCannotBeRead() {
    JitActivity jit = new JitActivity(CompilerThreads.cpuMs(List.of(Path.of("/proc/-1"))));
    for (int s = 1; s < 10; s++) {
      assertFalse(jit.isQuiet(System.nanoTime() + s * SECOND_NS));
    }
  }
}
