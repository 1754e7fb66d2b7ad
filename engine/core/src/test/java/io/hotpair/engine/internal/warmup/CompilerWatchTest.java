package io.hotpair.engine.internal.warmup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompilerWatchTest {
  private static final long STEP_NS = 10_000_000;

  private long compiledMs = 7_000;
  private long nowNs = -1_000;
  private final CompilerWatch watch = new CompilerWatch(() -> compiledMs, CompilerWatch.INTERVALS);

  private void pass(long durationNs, int compiledMsPerStep) {
    for (long ns = 0; ns < durationNs; ns += STEP_NS) {
      compiledMs += compiledMsPerStep;
      nowNs += STEP_NS;
      watch.onTime(nowNs);
    }
  }

  @Test
  void shouldNotBeQuietBeforeAWholeWindowHasPassed() {
    pass(CompilerWatch.WINDOW_NS, 0);
    assertFalse(watch.isQuiet());
    pass(STEP_NS, 0);
    assertTrue(watch.isQuiet());
  }

  @Test
  void shouldTellABacklogFromATrickle() {
    pass(2 * CompilerWatch.WINDOW_NS, 10);
    assertTrue(watch.isBehind());
    assertFalse(watch.isQuiet());
    pass(2 * CompilerWatch.WINDOW_NS, 2);
    assertFalse(watch.isBehind());
    assertFalse(watch.isQuiet());
    pass(2 * CompilerWatch.WINDOW_NS, 1);
    assertTrue(watch.isQuiet());
  }

  @Test
  void shouldCountEveryCompilerThreadEvenAfterItHasEnded(@TempDir Path process) throws IOException {
    LongSupplier sum = CompilerThreads.cpuMs(List.of(process));
    assertEquals(0, sum.getAsLong());
    write(process.resolve("task/1"), "C2 CompilerThre", 10);
    write(process.resolve("task/2"), "C1 CompilerThre", 200);
    write(process.resolve("task/3"), "java", 700);
    assertEquals(210, sum.getAsLong());
    write(process.resolve("task/1"), "C2 CompilerThre", 15);
    Files.delete(process.resolve("task/2/schedstat"));
    assertEquals(215, sum.getAsLong());
  }

  private static void write(Path thread, String name, long ms) throws IOException {
    Files.writeString(Files.createDirectories(thread).resolve("comm"), name);
    Files.writeString(thread.resolve("schedstat"), ms + "000000 5000000 1");
  }
}
